package dev.kubeone.steps.kubeadm;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kubeone.steps.render.Yaml;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Extracts commonly hand-edited settings from kubeadm's configuration in the cluster: certificate SANs, control plane
 * flags, volumes and environment variables, and kubelet settings. Values that may be secret are reported by name only.
 */
public final class KubeadmSettings {

    /** Defaults that kubeadm sets in every cluster. See its componentconfigs/kubelet.go. */
    private static final Set<String> OF_KUBEADM = Set.of(
            "encryptionAlgorithm: RSA-2048",
            "kubelet.authentication.webhook.enabled: true",
            "kubelet.authentication.x509.clientCAFile: /etc/kubernetes/pki/ca.crt",
            "kubelet.authorization.mode: Webhook",
            "kubelet.containerRuntimeEndpoint: unix:///run/containerd/containerd.sock",
            "kubelet.healthzBindAddress: 127.0.0.1",
            "kubelet.healthzPort: 10248",
            "kubelet.resolvConf: /run/systemd/resolve/resolv.conf",
            "kubelet.staticPodPath: /etc/kubernetes/manifests");

    private static final List<String> OF_CLUSTER = List.of(
            "featureGates",
            "encryptionAlgorithm",
            "etcd.local.serverCertSANs",
            "etcd.local.peerCertSANs",
            "dns.imageTag",
            "dns.disabled");

    /** Fields that may contain credentials, and durations that Go formats differently from the manifest. */
    private static final Pattern BY_NAME = Pattern.compile("kubelet\\.(staticPodURL.*|image\\w+GCAge)");

    /** Go's representations of an unset field. */
    private static final Set<String> UNSET = Set.of("", "0", "0s", "null");

    private KubeadmSettings() {}

    /**
     * Returns settings such as "apiServer.certSANs: api.example.com", "scheduler.extraArgs: v" and "kubelet.maxPods:
     * 200".
     *
     * @param clusterConfiguration YAML, or "" for none
     * @param kubeletConfiguration YAML, or "" for none
     * @throws IllegalArgumentException if either is not valid YAML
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
        var own = OF_CLUSTER.stream().flatMap(path -> leaves(path, document.at("/" + path.replace('.', '/'))));
        return Stream.of(names, flags, own, leaves("kubelet", Yaml.read(kubeletConfiguration)))
                .flatMap(part -> part)
                .filter(setting -> !OF_KUBEADM.contains(setting))
                .distinct()
                .toList();
    }

    private static Stream<String> leaves(String path, JsonNode value) {
        if (value.isObject()) {
            return value.propertyStream().flatMap(field -> leaves(path + "." + field.getKey(), field.getValue()));
        }
        if (value.isArray()) {
            return value.valueStream().flatMap(each -> leaves(path, each));
        }
        if (UNSET.contains(value.asText())) {
            return Stream.of();
        }
        return Stream.of(BY_NAME.matcher(path).matches() ? path : path + ": " + value.asText());
    }

    /**
     * Arguments are a map before v1beta4, and a list of names and values from v1beta4. The default corruption checks are
     * omitted, because an upgrade replaces them by those of the new release.
     */
    private static Stream<String> flags(JsonNode arguments) {
        var values = arguments.isArray()
                ? arguments
                        .valueStream()
                        .map(each -> Map.entry(each.path("name").asText(), each.path("value")))
                : arguments.propertyStream();
        return values.filter(flag -> !ComponentArguments.isCorruptionCheck(
                        flag.getKey(), flag.getValue().asText()))
                .map(Map.Entry::getKey);
    }
}
