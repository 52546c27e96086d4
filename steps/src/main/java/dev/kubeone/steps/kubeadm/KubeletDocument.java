package dev.kubeone.steps.kubeadm;

import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.KubeletConfig;
import dev.kubeone.model.network.Cidr;
import dev.kubeone.steps.render.Yaml;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The kubelet's configuration, the same on every host. */
final class KubeletDocument {
    static final String API = "kubelet.config.k8s.io/v1beta1";
    static final String KIND = "KubeletConfiguration";

    /** Where the node-local DNS cache answers on every node; the component's manifest has it too. */
    private static final String LOCAL_DNS = "169.254.20.10";

    private KubeletDocument() {}

    static Map<String, Object> of(KubeOneCluster manifest) {
        var document = Yaml.fields()
                .put("apiVersion", API)
                .put("kind", KIND)
                .put("cgroupDriver", "systemd")
                .put("readOnlyPort", 0)
                .put("rotateCertificates", true)
                .put("serverTLSBootstrap", true)
                .put(
                        "authentication",
                        Yaml.fields().put("anonymous", Yaml.fields().put("enabled", false)));
        putSettings(document, manifest, manifest.kubeletConfig());
        // Else the cache answers at the address of CoreDNS too, and pods need no other.
        if (manifest.features().nodeLocalDNS().deploy()
                && manifest.clusterNetwork().kubeProxy().ipvs() != null) {
            document.put("clusterDNS", List.of(LOCAL_DNS));
        }
        // From 1.35 on a kubelet does not start on cgroup v1 without it. All nodes share this, also those that join
        // later.
        document.put("failCgroupV1", false);
        return document.map();
    }

    /** The fields that the manifest controls. */
    static void putSettings(Yaml.Fields document, KubeOneCluster manifest, KubeletConfig kubelet) {
        document.put("containerLogMaxSize", manifest.loggingConfig().containerLogMaxSize())
                .put("containerLogMaxFiles", manifest.loggingConfig().containerLogMaxFiles())
                .put("tlsCipherSuites", manifest.tlsCipherSuites().kubelet())
                .put("systemReserved", kubelet.systemReserved())
                .put("kubeReserved", kubelet.kubeReserved())
                .put("evictionHard", kubelet.evictionHard())
                .put("maxPods", kubelet.maxPods())
                .put("imageGCHighThresholdPercent", kubelet.imageGCHighThresholdPercent())
                .put("imageGCLowThresholdPercent", kubelet.imageGCLowThresholdPercent())
                .put("imageMinimumGCAge", kubelet.imageMinimumGCAge())
                .put("imageMaximumGCAge", kubelet.imageMaximumGCAge())
                .put("podPidsLimit", kubelet.podPidsLimit());
    }

    /** With what kubeadm derives from the cluster's network: its domain, and the tenth address of its Services. */
    static Map<String, Object> withDns(KubeOneCluster manifest) {
        var network = manifest.clusterNetwork();
        var document = new LinkedHashMap<>(of(manifest));
        document.put("clusterDomain", network.serviceDomainName());
        Cidr.parse(network.serviceSubnet())
                .ifPresent(services -> document.putIfAbsent("clusterDNS", services.ipv4At(10)));
        return document;
    }
}
