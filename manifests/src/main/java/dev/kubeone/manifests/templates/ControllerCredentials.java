package dev.kubeone.manifests.templates;

import dev.kubeone.manifests.credentials.CredentialCatalog;
import dev.kubeone.manifests.credentials.ProviderNeeds;
import dev.kubeone.model.digest.Sha256;
import dev.kubeone.model.manifest.KubeOneCluster;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A provider's credentials under the names that KubeOne gives to controllers, such as HZ_TOKEN for HCLOUD_TOKEN. */
public record ControllerCredentials(String provider, ProviderNeeds needs) {
    public static ControllerCredentials of(KubeOneCluster manifest) {
        var provider = manifest.cloudProvider().name();
        return new ControllerCredentials(
                provider,
                CredentialCatalog.bundled()
                        .needs(provider.isEmpty() ? "none" : provider)
                        .orElseThrow());
    }

    Set<String> names() {
        return forCloudController(Map.of()).keySet();
    }

    /**
     * Returns every credential of the provider, with "" for those that are not set.
     *
     * @param values by the names that the provider's tools use
     */
    public Map<String, String> forCloudController(Map<String, String> values) {
        var given = new TreeMap<>(values);
        Map.of("PACKET_API_KEY", "METAL_AUTH_TOKEN", "PACKET_PROJECT_ID", "METAL_PROJECT_ID")
                .forEach(
                        (old, name) -> Optional.ofNullable(values.get(old)).ifPresent(value -> given.put(name, value)));
        var renamed = new TreeMap<String, String>();
        Stream.concat(Stream.of(needs.required(), needs.optional()), needs.oneOf().stream())
                .flatMap(List::stream)
                .flatMap(name -> Stream.of(name.split("\\|")))
                .filter(name -> !needs.environmentOnly().contains(name) && !name.startsWith("PACKET_"))
                .forEach(name -> {
                    var rule = needs.machineController().getOrDefault(name, name);
                    var value = given.getOrDefault(name, "").strip();
                    var scheme = rule.endsWith(" https") && !value.startsWith("https://") ? "https://" : "";
                    renamed.put(rule.replaceFirst(" .*", ""), scheme + value);
                });
        return renamed;
    }

    /** Returns the digest with which KubeOne's addons restart pods. Any other digest would restart adopted pods. */
    public String hash(Map<String, String> renamed) {
        var text = names().stream()
                .map(name -> name + renamed.getOrDefault(name, "").strip())
                .collect(Collectors.joining("", "kubeone-" + provider, ""));
        return Sha256.hex(text);
    }

    /** Returns YAML for the {@code env} of a container that reads the credentials of machine-controller. */
    String environment() {
        return names().stream()
                .map(name -> "- name: " + name + "\n  valueFrom:\n    secretKeyRef:\n      key: " + name
                        + "\n      name: kubeone-machine-controller-credentials\n      optional: true\n")
                .collect(Collectors.joining());
    }
}
