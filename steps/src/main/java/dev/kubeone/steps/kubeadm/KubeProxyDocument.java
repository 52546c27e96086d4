package dev.kubeone.steps.kubeadm;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import dev.kubeone.model.manifest.FreeForm;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.KubeProxy;
import dev.kubeone.steps.render.Yaml;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The configuration of kube-proxy. */
public final class KubeProxyDocument {
    public static final String POD_SUBNET = "clusterCIDR";

    private KubeProxyDocument() {}

    /** For a new cluster. */
    static Map<String, Object> of(KubeOneCluster manifest) {
        var document = Yaml.fields()
                .put("apiVersion", "kubeproxy.config.k8s.io/v1alpha1")
                .put("kind", "KubeProxyConfiguration")
                .put(POD_SUBNET, manifest.clusterNetwork().podSubnets());
        var proxy = manifest.clusterNetwork().kubeProxy();
        return FreeForm.merged(settings(document, proxy), proxy.extraConfig());
    }

    /**
     * Returns the fields that the manifest sets. Other fields, and the mode if unset, remain user-managed; MetalLB, for
     * example, requires users to edit them.
     */
    public static Map<String, Object> stated(KubeOneCluster manifest) {
        var proxy = manifest.clusterNetwork().kubeProxy();
        var said = proxy.ipvs() != null || proxy.nftables() != null || proxy.iptables() != null;
        return proxy.skipInstallation()
                ? Map.of()
                : FreeForm.merged(said ? settings(Yaml.fields(), proxy) : Map.of(), proxy.extraConfig());
    }

    /** Returns the {@link #stated} fields and the pod subnet, which is not recorded because it cannot be removed. */
    public static Map<String, Object> withPodSubnet(KubeOneCluster manifest) {
        return FreeForm.merged(Map.of(POD_SUBNET, manifest.clusterNetwork().podSubnets()), stated(manifest));
    }

    /** Returns the {@link #stated} fields as sorted JSON pointers. */
    public static List<String> fields(KubeOneCluster manifest) {
        return pointers(JsonPointer.empty(), Yaml.tree(stated(manifest)))
                .sorted()
                .toList();
    }

    private static Stream<String> pointers(JsonPointer path, JsonNode value) {
        return value.isObject()
                ? value.propertyStream()
                        .flatMap(field -> pointers(path.appendProperty(field.getKey()), field.getValue()))
                : Stream.of(path.toString());
    }

    private static Map<String, Object> settings(Yaml.Fields document, KubeProxy proxy) {
        document.put("mode", proxy.mode());
        var ipvs = proxy.ipvs();
        if (ipvs != null) {
            document.put(
                    "ipvs",
                    Yaml.fields()
                            .put("scheduler", ipvs.scheduler())
                            .put("excludeCIDRs", ipvs.excludeCIDRs())
                            .put("strictARP", ipvs.strictARP() ? true : null)
                            .put("tcpTimeout", ipvs.tcpTimeout())
                            .put("tcpFinTimeout", ipvs.tcpFinTimeout())
                            .put("udpTimeout", ipvs.udpTimeout()));
        }
        return document.map();
    }
}
