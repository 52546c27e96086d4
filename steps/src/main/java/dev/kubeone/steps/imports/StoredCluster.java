package dev.kubeone.steps.imports;

import dev.kubeone.model.manifest.Taint;
import dev.kubeone.steps.render.Yaml;
import dev.kubeone.steps.snapshots.CurrentObjects;
import dev.kubeone.steps.snapshots.StoredObject;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds in etcd's database what read-cluster.sh requests from the API. Field numbers are those of Kubernetes' generated.proto files. */
record StoredCluster(Map<String, StoredObject> objects) {
    private static final String CONFIG_MAPS = "configmaps/kube-system/";
    private static final String KUBEADM = CONFIG_MAPS + "kubeadm-config";
    private static final String KUBELET = CONFIG_MAPS + "kubelet-config";
    private static final String PROXY_CONFIG = CONFIG_MAPS + "kube-proxy";
    private static final String PROXY = "daemonsets/kube-system/kube-proxy";
    private static final String DNS = "deployments/kube-system/coredns";
    private static final String NODES = "minions/";
    private static final String API_SERVERS = "pods/kube-system/kube-apiserver-";
    private static final String ENDPOINT = "kubeadm.kubernetes.io/kube-apiserver.advertise-address.endpoint";

    /** Returns empty if the file is damaged, or the objects are encrypted. */
    static Optional<StoredCluster> read(Consumer<OutputStream> database) {
        return CurrentObjects.<StoredObject>read(
                        database, (key, object) -> Optional.of(object).filter(any -> isNeeded(key)))
                .filter(all -> all.containsKey(KUBEADM) && all.values().stream().allMatch(StoredObject::readable))
                .map(StoredCluster::new);
    }

    private static boolean isNeeded(String key) {
        return Stream.of(KUBEADM, KUBELET, PROXY_CONFIG, PROXY, DNS, NODES, API_SERVERS)
                .anyMatch(key::startsWith);
    }

    /** Returns the entries of the script's report. */
    Map<String, String> report() {
        var nodes = below(NODES)
                .filter(node -> !node.getValue().labels().containsKey("machine-controller/owned-by"))
                .map(node -> node(node.getKey(), node.getValue()));
        var servers = below(API_SERVERS)
                .map(pod -> pod.getKey() + " " + pod.getValue().annotations().getOrDefault(ENDPOINT, ""));
        return Map.of(
                "ClusterConfiguration", text(KUBEADM, map -> map.data("ClusterConfiguration")),
                "KubeletConfiguration", text(KUBELET, map -> map.data("kubelet")),
                "KubeProxyConfiguration", text(PROXY_CONFIG, map -> map.data("config.conf")),
                "kubeProxy", text(PROXY, any -> PROXY),
                "coreDnsReplicas", text(DNS, StoredCluster::replicas),
                "nodes", Yaml.tree(nodes.toList()).toString(),
                "apiServers", servers.collect(Collectors.joining("\n")));
    }

    private String text(String key, Function<StoredObject, String> part) {
        return Optional.ofNullable(objects.get(key)).map(part).orElse("");
    }

    private Stream<Map.Entry<String, StoredObject>> below(String prefix) {
        return objects.entrySet().stream()
                .filter(entry -> entry.getKey().startsWith(prefix))
                .map(entry -> Map.entry(entry.getKey().substring(prefix.length()), entry.getValue()));
    }

    private static String replicas(StoredObject deployment) {
        return deployment.object().field(2).numbers(1).stream()
                .findFirst()
                .map(String::valueOf)
                .orElse("");
    }

    private static List<Object> node(String name, StoredObject node) {
        var addresses = node.object().field(3).repeated(5).stream()
                .map(each -> Map.of(
                        "type", each.field(1).text(), "address", each.field(2).text()));
        var taints = node.object().field(2).repeated(5).stream()
                .map(each -> new Taint(
                        each.field(1).text(),
                        each.field(2).text(),
                        each.field(3).text()));
        var machine = node.annotations().getOrDefault("cluster.k8s.io/machine", "")
                + node.annotations().getOrDefault("cluster.x-k8s.io/machine", "");
        return List.of(name, node.labels(), addresses.toList(), List.of(taints.toList()), machine);
    }
}
