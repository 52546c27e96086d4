package dev.kubeone.manifests.rules;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.kubeone.manifests.schema.Diagnostics;
import dev.kubeone.manifests.schema.YamlTree;
import dev.kubeone.model.manifest.ControlPlaneComponents;
import dev.kubeone.model.manifest.Features;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.OwnedSettings;
import dev.kubeone.model.manifest.PodSettings;
import dev.kubeone.model.secret.SecretHeuristics;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Rules about custom settings of the control plane components. */
final class ComponentRules {
    private static final String ROOT = "controlPlaneComponents.";
    /** The names of kubeadm's volumes. A volume of the same name would replace one. */
    private static final Pattern KUBEADM_VOLUMES = Pattern.compile("k8s-certs|kubeconfig|etcd-(data|certs)|kubeone-.*");

    private static final YAMLMapper YAML = new YAMLMapper();
    private static final Pattern OWNED = Pattern.compile(
            "|/spec|/metadata(/name|/namespace)?|/spec/initContainers.*|/spec/containers(/[^/]*)?|/spec/containers/[^/]*/(command|args|image|name)(/.*)?");
    private static final String INSTEAD =
            "Set flags under extraArgs, and run other containers as their own static pod under files";

    static final List<Rule> ALL = List.of(
            new Rule(
                    "ComponentSettingsFree",
                    "`extraArgs`, `extraVolumes` and etcd's `flags` must not set what another field or kubeadm controls.",
                    Stream.of("apiServer", "controllerManager", "scheduler", "etcd")
                            .flatMap(name -> Stream.of(".flags", ".extraArgs", ".extraEnvs", ".extraVolumes")
                                    .map((ROOT + name)::concat))
                            .toList(),
                    ComponentRules::componentSettingsFree),
            new Rule(
                    "PatchesKeepTheComponent",
                    "A patch must be valid for its `type`, and must not add containers or change the component's command or image.",
                    Stream.of("apiServer", "controllerManager", "scheduler", "etcd")
                            .map(name -> "controlPlaneComponents." + name + ".patches")
                            .toList(),
                    ComponentRules::patchesKeepTheComponent));

    private ComponentRules() {}

    /** A flag or volume that runs also set would be overwritten, or would break later runs. */
    private static void componentSettingsFree(KubeOneCluster cluster, Diagnostics diagnostics) {
        cluster.controlPlaneComponents().byField().forEach((name, settings) -> {
            for (int i = 0; i < settings.extraArgs().size(); i++) {
                var argument = settings.extraArgs().get(i);
                var path = ROOT + name + ".extraArgs[" + i + "]";
                if (settings.flags().containsKey(argument.name())) {
                    diagnostics.problem(path, argument.name() + " is also set under flags", "Remove one of them");
                }
                flag(cluster, name, argument.name(), argument.value(), path, diagnostics);
            }
            variables(ROOT + name, settings, diagnostics);
            volumes(
                    ROOT + name,
                    settings,
                    name.equals("apiServer") ? ofFeatures(cluster.features()) : List.of(),
                    diagnostics);
        });
        cluster.controlPlaneComponents()
                .etcd()
                .flags()
                .forEach((flag, value) -> flag(cluster, "etcd", flag, value, ROOT + "etcd.flags." + flag, diagnostics));
    }

    private static void flag(
            KubeOneCluster cluster, String component, String flag, String value, String path, Diagnostics diagnostics) {
        OwnedSettings.flag(component, flag)
                .ifPresent(instead -> diagnostics.problem(path, flag + " cannot be set here", instead));
        OwnedSettings.featureFlags(cluster.features()).forEach((prefix, feature) -> {
            if (component.equals("apiServer") && flag.startsWith(prefix)) {
                diagnostics.problem(path, flag + " is set by " + feature, "Remove the flag, or disable the feature");
            }
        });
        if (component.equals("etcd")
                && flag.equals("listen-metrics-urls")
                && Stream.of(value.split(",", -1))
                        .noneMatch(url -> url.matches("http://(127\\.0\\.0\\.1|0\\.0\\.0\\.0|\\[::]):2381"))) {
            diagnostics.problem(
                    path,
                    "must include port 2381 on the loopback address, where runs check etcd's health",
                    "Add http://127.0.0.1:2381, or use http://0.0.0.0:2381");
        }
    }

    private static void variables(String component, PodSettings settings, Diagnostics diagnostics) {
        var names = new HashSet<String>();
        for (int i = 0; i < settings.extraEnvs().size(); i++) {
            var variable = settings.extraEnvs().get(i);
            var path = component + ".extraEnvs[" + i + "]";
            if (!names.add(variable.name())) {
                diagnostics.problem(path, variable.name() + " is set twice", "Remove one of them");
            }
            if (SecretHeuristics.shown(variable.name(), variable.value())) {
                diagnostics.warning(
                        path,
                        "looks like a secret, but is stored unencrypted in the workflow history and in kubeadm's ConfigMap");
            }
        }
    }

    private static void volumes(
            String component, PodSettings settings, List<String> reserved, Diagnostics diagnostics) {
        var names = new HashSet<String>();
        var mounts = new HashSet<String>();
        for (int i = 0; i < settings.extraVolumes().size(); i++) {
            var volume = settings.extraVolumes().get(i);
            var path = component + ".extraVolumes[" + i + "]";
            if (KUBEADM_VOLUMES.matcher(volume.name()).matches() || reserved.contains(volume.name())) {
                diagnostics.problem(path, "the pod already has a volume named " + volume.name(), "Choose another name");
            } else if (!names.add(volume.name()) || !mounts.add(volume.mountPath())) {
                diagnostics.problem(path, "has the name or the mountPath of an earlier volume", "");
            }
        }
    }

    private static List<String> ofFeatures(Features features) {
        var names = new ArrayList<String>();
        if (OwnedSettings.featureFlags(features).containsKey("audit-policy-file")) {
            names.addAll(List.of("audit-policy", "audit-log"));
        }
        if (features.openidConnect().enable()) {
            names.add("oidc-ca");
        }
        if (features.eventRateLimit().enable()
                || features.podNodeSelector().enable()
                || features.podSecurity().restricts()) {
            names.add("admission");
        }
        return names;
    }

    /** Runs read a component's flags and version from its static pod, and expect one container there. */
    private static void patchesKeepTheComponent(KubeOneCluster cluster, Diagnostics diagnostics) {
        cluster.controlPlaneComponents().byField().forEach((name, settings) -> {
            for (int i = 0; i < settings.patches().size(); i++) {
                var path = "controlPlaneComponents." + name + ".patches[" + i + "].patch";
                if (!diagnostics.unread(path)
                        && !settings.patches().get(i).patch().isEmpty()) {
                    patchesKeepTheComponent(
                            ControlPlaneComponents.program(name),
                            settings.patches().get(i),
                            path,
                            diagnostics);
                }
            }
        });
    }

    private static void patchesKeepTheComponent(
            String container, PodSettings.Patch patch, String path, Diagnostics diagnostics) {
        if (YamlTree.parse(patch.patch(), new Diagnostics()).isEmpty()) {
            diagnostics.problem(path, "is not one valid YAML or JSON document", "");
            return;
        }
        JsonNode tree;
        try {
            tree = YAML.readTree(patch.patch());
        } catch (JsonProcessingException e) {
            diagnostics.problem(
                    path,
                    "is not valid YAML or JSON: "
                            + e.getOriginalMessage().lines().findFirst().orElse(""),
                    "");
            return;
        }
        var json = patch.type().equals("json");
        if (json ? !tree.isArray() : !tree.isObject()) {
            diagnostics.problem(
                    path, "a " + patch.type() + " patch must be a " + (json ? "list of operations" : "mapping"), "");
        } else if (json
                ? tree.valueStream()
                        .anyMatch(op -> OWNED.matcher(op.path("path").asText()).matches())
                : replaces(container, patch, tree.path("spec"))) {
            diagnostics.problem(
                    path, "adds or replaces a container, or changes the command or image of " + container, INSTEAD);
        }
    }

    /** A merge patch replaces a list as a whole. */
    private static boolean replaces(String container, PodSettings.Patch patch, JsonNode spec) {
        return spec.has("initContainers")
                || (patch.type().equals("merge") && spec.has("containers"))
                || spec.path("containers")
                        .valueStream()
                        .anyMatch(each -> !each.path("name").asText().equals(container)
                                || Stream.of("command", "args", "image").anyMatch(each::has));
    }
}
