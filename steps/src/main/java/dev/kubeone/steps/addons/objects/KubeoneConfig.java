package dev.kubeone.steps.addons.objects;

import dev.kubeone.model.manifest.ClusterNetwork;
import dev.kubeone.model.manifest.KubeOneCluster;
import java.util.Map;
import java.util.Objects;

/** Adds the template values that KubeOne's Go type derives from the manifest. */
final class KubeoneConfig {
    private KubeoneConfig() {}

    /** @param config the manifest with KubeOne's field names; modified in place */
    static Map<String, Object> of(Map<String, Object> config, KubeOneCluster manifest) {
        below(config, "CloudProvider")
                .put("CloudProviderName", manifest.cloudProvider().name());
        var version = manifest.versions().kubernetes();
        below(config, "Versions").put("KubernetesMajorMinorVersion", version.substring(0, version.lastIndexOf('.')));
        var network = below(config, "ClusterNetwork");
        network.put("HasIPv4", manifest.clusterNetwork().ipFamily().contains(ClusterNetwork.IPV4));
        network.put("HasIPv6", manifest.clusterNetwork().hasIpv6());
        var cilium = manifest.clusterNetwork().cni().cilium();
        if (cilium != null) {
            below(below(network, "CNI"), "Cilium").put("KubeProxyReplacement", cilium.replacesKubeProxy());
        }
        return config;
    }

    @SuppressWarnings("unchecked") // manifest objects are maps
    private static Map<String, Object> below(Map<String, Object> object, String name) {
        return (Map<String, Object>) Objects.requireNonNull(object.get(name), name);
    }
}
