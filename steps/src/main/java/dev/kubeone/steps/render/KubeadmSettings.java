package dev.kubeone.steps.render;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What people add by hand to the configuration that kubeadm keeps in the cluster: names for the API server's certificate; flags,
 * volumes and variables of the control plane; settings of kubelets. Texts are told by their names alone: they may be secrets.
 */
public final class KubeadmSettings {

    /** What kubeadm fills in by itself (its componentconfigs/kubelet.go). */
    private static final Set<String> OF_KUBEADM = Set.of(
            "authorization",
            "clusterDNS",
            "clusterDomain",
            "containerRuntimeEndpoint",
            "healthzBindAddress",
            "healthzPort",
            "resolvConf",
            "staticPodPath");

    /** As Go writes a field that nobody has set. */
    private static final Set<String> UNSET = Set.of("", "0", "0s", "null");

    private KubeadmSettings() {}

    /**
     * Such as "apiServer.certSANs: api.example.com", "scheduler.extraArgs: v", "kubelet.maxPods: 200".
     *
     * @param clusterConfiguration YAML; of "" there are none
     * @param kubeletConfiguration likewise
     * @throws IllegalArgumentException if one is no YAML
     */
    public static List<String> of(String clusterConfiguration, String kubeletConfiguration) {
        var document = Yaml.read(clusterConfiguration);
        var names = Stream.of(document.path("apiServer").path("certSANs"))
                .flatMap(JsonNode::valueStream)
                .map(name -> "apiServer.certSANs: " + name.asText().toLowerCase(Locale.ROOT));
        var flags = Stream.of("apiServer", "controllerManager", "scheduler", "etcd.local")
                .flatMap(component ->
                        Stream.of(".extraArgs", ".extraVolumes", ".extraEnvs").map(component::concat))
                .flatMap(
                        list -> flags(document.at("/" + list.replace('.', '/'))).map(name -> list + ": " + name));
        return Stream.of(names, flags, kubelet(Yaml.read(kubeletConfiguration)))
                .flatMap(part -> part)
                .distinct()
                .toList();
    }

    private static Stream<String> kubelet(JsonNode document) {
        return document.propertyStream()
                .filter(field -> !OF_KUBEADM.contains(field.getKey()) && isSet(field.getValue()))
                .map(field -> "kubelet." + field.getKey()
                        + (field.getValue().isNumber() || field.getValue().isBoolean() ? ": " + field.getValue() : ""));
    }

    private static boolean isSet(JsonNode value) {
        return value.isContainerNode()
                ? value.valueStream().anyMatch(KubeadmSettings::isSet)
                : !UNSET.contains(value.asText());
    }

    /** Before v1beta4 they were a mapping, since then a list of names and values. */
    private static Stream<String> flags(JsonNode arguments) {
        return arguments.isArray()
                ? arguments.valueStream().map(each -> each.path("name").asText())
                : arguments.propertyStream().map(each -> each.getKey());
    }
}
