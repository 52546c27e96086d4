package dev.kubeone.steps.imports;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kubeone.model.imports.ImportRequest;
import dev.kubeone.model.manifest.FreeForm;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.manifest.KubeletConfig;
import dev.kubeone.model.manifest.Taint;
import dev.kubeone.model.messages.NamedFiles;
import dev.kubeone.model.network.Cidr;
import dev.kubeone.steps.render.Yaml;
import dev.kubeone.steps.settings.KeptSettings;
import dev.kubeone.steps.settings.Setting;
import dev.kubeone.steps.settings.SettingsReport;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Imports the nodes as hosts, with the settings of their kubelets. */
record ImportedNodes(ImportRequest request, HostConfig seed, SettingsReport report, Additions additions) {
    private static final String CONTROL_PLANE = "node-role.kubernetes.io/control-plane";

    /** The kubelet settings that the manifest has only for the whole cluster. */
    private static final Map<String, String> OF_CLUSTER = Map.of(
            "clusterDNS", "clusterNetwork.clusterDNS",
            "tlsCipherSuites", "tlsCipherSuites.kubelet",
            "containerLogMaxSize", "loggingConfig.containerLogMaxSize",
            "containerLogMaxFiles", "loggingConfig.containerLogMaxFiles");

    /** @param fields a line of read-cluster.sh: the name, labels, addresses, taints and machine */
    private record Node(JsonNode fields) {
        String name() {
            return fields.path(0).asText();
        }

        boolean controlPlane() {
            return fields.path(1).has(CONTROL_PLANE);
        }

        List<String> addresses(String type) {
            return fields.path(2)
                    .valueStream()
                    .filter(each -> each.path("type").asText().equals(type))
                    .map(each -> each.path("address").asText())
                    .toList();
        }

        Stream<JsonNode> taints() {
            return fields.path(3).path(0).valueStream();
        }

        boolean tainted() {
            return taints().anyMatch(taint -> taint.path("key").asText().equals(CONTROL_PLANE));
        }
    }

    void add() {
        var nodes = Yaml.read(report.text("nodes"))
                .valueStream()
                .filter(line -> line.path(4).asText().isEmpty())
                .map(Node::new)
                .toList();
        var kubelets =
                ImportedKubelets.read(report, nodes.stream().map(Node::name).toList(), additions);
        var common = kubelets.common();
        for (var setting : lost(seed.toBuilder().kubelet(KubeletConfig.DEFAULTS).build(), common)) {
            var field = Optional.ofNullable(OF_CLUSTER.get(setting.name()))
                    .or(() -> ImportedKubelets.field(setting).map("kubeletConfig."::concat));
            field.ifPresentOrElse(
                    path -> additions.set(path, Yaml.read(setting.value())),
                    () -> additions.notExpressed(setting, "the manifest has no field for it"));
        }
        var outside =
                nodes.stream().anyMatch(node -> node.addresses("ExternalIP").contains(seed.publicAddress()));
        for (var node : nodes) {
            var own = kubelets.all(node.name()).stream()
                    .filter(setting -> !common.contains(setting))
                    .toList();
            host(node, own, outside);
        }
    }

    /** kubeadm derives the DNS address from the Service subnet, which the manifest may not have yet. */
    private List<Setting> lost(HostConfig host, List<Setting> settings) {
        var kept = new KeptSettings(request.manifest(), NamedFiles.NONE, host, report.has("kubeOne"));
        var services = Yaml.read(report.text("ClusterConfiguration"))
                .at("/networking/serviceSubnet")
                .asText()
                .split(",", 2)[0];
        var usualDns = Cidr.parse(services)
                .map(subnet -> Yaml.tree(List.of(subnet.ipv4At(10))).toString())
                .orElse("");
        return kept.lost(settings).stream()
                .filter(setting -> !kept.isKubeOnesDefault(setting)
                        && !(setting.name().equals("clusterDNS")
                                && setting.value().equals(usualDns)))
                .toList();
    }

    private void host(Node node, List<Setting> settings, boolean outside) {
        var list = node.controlPlane() ? "controlPlane.hosts" : "staticWorkers.hosts";
        var hosts = node.controlPlane()
                ? request.manifest().controlPlane().hosts()
                : request.manifest().staticWorkers().hosts();
        var index = IntStream.range(0, hosts.size())
                .filter(n -> belongs(hosts.get(n), node))
                .findFirst();
        var internal = node.addresses("InternalIP");
        var fields = new LinkedHashMap<String, Object>();
        if (index.isEmpty() || request.seeded()) {
            if (internal.isEmpty()) {
                additions.note("the node " + node.name() + " is not imported: it has no address");
                return;
            }
            var advertised = advertised(node.name()).orElse(internal.get(0));
            // SSH uses the same network as for the first host.
            var inside = advertised(report.text("node")).equals(Optional.of(seed.publicAddress()))
                    ? advertised
                    : internal.get(0);
            fields.put(
                    "publicAddress",
                    node.addresses("ExternalIP").stream()
                            .filter(any -> outside)
                            .findFirst()
                            .orElse(inside));
            fields.put("privateAddress", advertised);
            fields.put("hostname", node.name());
            if (internal.size() > 1 && internal.get(1).contains(":")) {
                fields.put("ipv6Addresses", internal.subList(1, 2));
            }
            if (node.controlPlane() && !node.tainted()) {
                fields.put("taints", List.of());
            }
        }
        var host = index.isPresent() ? hosts.get(index.getAsInt()) : seed.at(node.name(), seed.publicAddress(), "");
        metadata(node, host);
        for (var setting : lost(host, settings)) {
            ImportedKubelets.field(setting)
                    .ifPresentOrElse(
                            field -> fields.put("kubelet." + field, Yaml.read(setting.value())),
                            () -> additions.notExpressed(
                                    setting,
                                    "it is set on " + node.name() + ", and the manifest cannot set it for one host"));
        }
        if (index.isPresent()) {
            fields.forEach((field, value) -> additions.set(
                    Stream.concat(Additions.path(list, index.getAsInt()).stream(), Additions.path(field).stream())
                            .toList(),
                    value));
        } else {
            additions.append(list, nested(fields));
        }
    }

    /** The address of a node's API server and etcd member, which may not be that of its kubelet. */
    private Optional<String> advertised(String node) {
        var own =
                Stream.of(ImportedComponents.advertisedAddress(report)).filter(any -> node.equals(report.text("node")));
        var published = report.text("apiServers")
                .lines()
                .filter(line -> line.startsWith(node + " "))
                .map(line -> line.replaceAll("^\\S+ \\[?|]?:\\d+$", ""));
        return Stream.concat(own, published)
                .filter(address -> !address.isEmpty())
                .findFirst();
    }

    /** They are only listed. A controller may own them, and runs would restore them after it has changed or removed them. */
    private void metadata(Node node, HostConfig host) {
        var labels = node.fields().path(1).properties().stream()
                .filter(label -> isCustom(label.getKey()) && !host.labels().containsKey(label.getKey()))
                .map(label -> "label " + label.getKey() + "=" + label.getValue().asText());
        var taints = node.taints()
                .map(taint -> new Taint(
                        taint.path("key").asText(),
                        taint.path("value").asText(),
                        taint.path("effect").asText()))
                .filter(taint -> isCustom(taint.key()) && !host.taints().contains(taint))
                .map(taint -> "taint " + taint.key() + (taint.value().isEmpty() ? "" : "=" + taint.value()) + ":"
                        + taint.effect());
        var all = Stream.concat(labels, taints).toList();
        if (!all.isEmpty()) {
            additions.note("metadata of the node " + node.name() + " is not imported: " + String.join(", ", all)
                    + "; a reinstalled or new host gets it only if you add it to that host's labels and taints");
        }
    }

    /** Kubernetes and its components reserve these domains, but users choose the roles of nodes. */
    private static boolean isCustom(String key) {
        return key.startsWith("node-role.kubernetes.io/")
                ? !key.equals(CONTROL_PLANE)
                : !key.matches("(.*\\.)?(kubernetes|k8s)\\.io/.*");
    }

    private boolean belongs(HostConfig host, Node node) {
        return (host.equals(seed) && node.name().equals(report.text("node")))
                || advertised(node.name()).filter(host::isCalled).isPresent()
                || Stream.of(List.of(node.name()), node.addresses("InternalIP"), node.addresses("ExternalIP"))
                        .flatMap(List::stream)
                        .anyMatch(host::isCalled);
    }

    /** Turns field names that are joined with dots into mappings. */
    private static Map<String, Object> nested(Map<String, Object> fields) {
        Map<String, Object> all = Map.of();
        for (var field : fields.entrySet()) {
            var names = field.getKey().split("\\.", 2);
            all = FreeForm.merged(
                    all,
                    Map.of(
                            names[0],
                            names.length == 1 ? field.getValue() : nested(Map.of(names[1], field.getValue()))));
        }
        return all;
    }
}
