package dev.kubeone.manifests.reading;

import dev.kubeone.manifests.schema.BooleanValue;
import dev.kubeone.manifests.schema.Diagnostics;
import dev.kubeone.manifests.schema.Trees;
import dev.kubeone.manifests.schema.YamlPath;
import dev.kubeone.model.manifest.KubeOneCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/**
 * Converts {@code kubeone.k8c.io/v1beta3} manifests to the v1beta2 structure, preserving source locations. Reports
 * fields that v1beta3 removed.
 */
record Beta3(Diagnostics diagnostics) {
    private static final String VERSION = "kubeone.k8c.io/v1beta3";
    private static final String GONE = "was removed in v1beta3";
    private static final List<String> ADDONS = List.of("addons", "addons");
    private static final List<String> DEVICE_OWNERSHIP =
            List.of("containerRuntime", "containerd", "deviceOwnershipFromSecurityContext");

    static boolean is(Node root) {
        return Trees.get(root, "apiVersion")
                .map(Trees::textOf)
                .filter(VERSION::equals)
                .isPresent();
    }

    /** Returns the document unchanged if it has a different version. */
    static Node asBeta2(Node root, Diagnostics diagnostics) {
        return is(root) ? new Beta3(diagnostics).converted(root) : root;
    }

    /** Reports a missing API endpoint. Must be called after all sources of the endpoint are merged. */
    static void checkEndpoint(Node root, Diagnostics diagnostics) {
        boolean named = Trees.get(root, List.of("apiEndpoint", "host"))
                .or(() -> Trees.get(root, List.of("controlPlane", "nodeSets")))
                .isPresent();
        if (!named && !diagnostics.unread("apiEndpoint.host")) {
            String hint = "v1beta3 has no default. Set it, or pass the Terraform output with -t";
            diagnostics.problem(YamlPath.ROOT.child("apiEndpoint").child("host"), root, "is missing", hint);
        }
    }

    private Node converted(Node root) {
        Node version = Trees.get(root, "apiVersion").orElseThrow();
        Node named =
                Trees.put(root, List.of("apiVersion"), Trees.text(KubeOneCluster.API_VERSION, version.getStartMark()));
        Node top = gone(named, List.of(), "helmReleases", "Move each release to addons.addons as a helmRelease item");
        Node runtime = gone(top, List.of("containerRuntime"), "docker", "Use containerd.registries");
        return deviceOwnership(addons(cilium(workers(features(runtime)))));
    }

    private Node features(Node root) {
        Node left = gone(root, List.of("features"), "podSecurityPolicy", "Use features.podSecurity");
        String message = "is not read by any KubeOne release and is not implemented in this version";
        return removed(left, YamlPath.ROOT, List.of("features"), "webhookAuditLog", message, "Use staticAuditLog");
    }

    private Node workers(Node root) {
        List<String> place = List.of("dynamicWorkers");
        if (!(Trees.get(root, place).orElse(null) instanceof SequenceNode list)) {
            return root;
        }
        List<Node> workers = new ArrayList<>();
        for (Node worker : list.getValue()) {
            YamlPath path = YamlPath.of(place).item(workers.size());
            List<String> spec = List.of("providerSpec");
            workers.add(removed(worker, path, spec, "machineAnnotations", GONE, "Use machineObjectAnnotations"));
        }
        return Trees.put(root, place, Trees.list(workers, list.getStartMark()));
    }

    /** The field is a boolean in v1beta3 and a string in v1beta2. */
    private static Node cilium(Node root) {
        List<String> place = List.of("clusterNetwork", "cni", "cilium", "kubeProxyReplacement");
        return Trees.get(root, place)
                .filter(value -> Tag.BOOL.equals(value.getTag()))
                .map(value -> Trees.put(root, place, Trees.text(replacement(value), value.getStartMark())))
                .orElse(root);
    }

    private static String replacement(Node value) {
        return BooleanValue.isTrue(Trees.textOf(value)) ? "strict" : "disabled";
    }

    private Node addons(Node root) {
        List<String> place = List.of("addons");
        Node left = gone(root, place, "enable", "To disable addons, omit the addons block");
        Node rest = gone(left, place, "globalParams", "Set params on each addon");
        return Trees.get(rest, ADDONS).orElse(null) instanceof SequenceNode list ? split(rest, list) : rest;
    }

    /** Splits the combined list into addons and Helm releases. */
    private Node split(Node root, SequenceNode list) {
        List<Node> named = new ArrayList<>();
        List<Node> releases = new ArrayList<>();
        for (int i = 0; i < list.getValue().size(); i++) {
            Node item = list.getValue().get(i);
            Optional<Node> addon = Trees.get(item, "addon");
            Optional<Node> release = Trees.get(item, "helmRelease");
            if (addon.isPresent() == release.isPresent()) {
                String message = "expected either addon or helmRelease";
                diagnostics.problem(YamlPath.of(ADDONS).item(i), item, message, "");
            }
            addon.ifPresent(named::add);
            release.ifPresent(releases::add);
        }
        Node addons = Trees.put(root, ADDONS, Trees.list(named, list.getStartMark()));
        return releases.isEmpty()
                ? addons
                : Trees.put(addons, List.of("helmReleases"), Trees.list(releases, list.getStartMark()));
    }

    /** The default is true in v1beta3 and false in v1beta2. */
    private static Node deviceOwnership(Node root) {
        if (Trees.get(root, DEVICE_OWNERSHIP).isPresent()) {
            return root;
        }
        Mark near = Trees.get(root, List.of("containerRuntime", "containerd"))
                .or(() -> Trees.get(root, "containerRuntime"))
                .orElse(root)
                .getStartMark();
        return Trees.put(root, DEVICE_OWNERSHIP, Trees.scalar(Tag.BOOL, "true", near));
    }

    private Node gone(Node root, List<String> block, String field, String hint) {
        return removed(root, YamlPath.ROOT, block, field, GONE, hint);
    }

    /** Reports a field of a block under {@code at} and returns the node without it. */
    private Node removed(Node node, YamlPath at, List<String> block, String field, String message, String hint) {
        Optional<Node> within = Trees.get(node, block);
        Optional<Node> key = within.flatMap(parent -> Trees.key(parent, field));
        if (key.isEmpty()) {
            return node;
        }
        diagnostics.problem(at.below(block).child(field), key.get(), message, hint);
        return Trees.put(node, block, Trees.without(within.orElseThrow(), field));
    }
}
