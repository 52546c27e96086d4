package dev.kubeone.steps.kubeadm;

import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.KubeletConfig;
import dev.kubeone.model.manifest.KubeletField;
import dev.kubeone.model.network.Cidr;
import dev.kubeone.steps.render.Yaml;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The kubelet's configuration that kubeadm gives to every node that joins, including those outside the manifest. */
final class KubeletDocument {
    static final String API = "kubelet.config.k8s.io/v1beta1";
    static final String KIND = "KubeletConfiguration";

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
        // In other modes, the cache also listens on the CoreDNS address, so pods need no change.
        if (manifest.features().nodeLocalDNS().deploy()
                && manifest.clusterNetwork().kubeProxy().ipvs() != null) {
            document.put("clusterDNS", List.of(KubeletSettings.LOCAL_DNS));
        }
        // From 1.35, the kubelet requires this to start on cgroup v1. The setting applies to all nodes, including
        // future ones.
        document.put("failCgroupV1", false);
        return document.map();
    }

    /** The fields that the manifest controls. */
    static void putSettings(Yaml.Fields document, KubeOneCluster manifest, KubeletConfig kubelet) {
        document.put("containerLogMaxSize", manifest.loggingConfig().containerLogMaxSize())
                .put("containerLogMaxFiles", manifest.loggingConfig().containerLogMaxFiles())
                .put("tlsCipherSuites", manifest.tlsCipherSuites().kubelet());
        Stream.of(KubeletField.values()).forEach(field -> document.put(field.name(), field.in(kubelet)));
        document.put("clusterDNS", manifest.clusterNetwork().clusterDNS());
    }

    /** Adds the fields that kubeadm derives from the cluster network: the domain and the tenth Service address. */
    static Map<String, Object> withDns(KubeOneCluster manifest) {
        var network = manifest.clusterNetwork();
        var document = new LinkedHashMap<>(of(manifest));
        document.put("clusterDomain", network.serviceDomainName());
        Cidr.parse(network.serviceSubnet())
                .ifPresent(services -> document.putIfAbsent("clusterDNS", List.of(services.ipv4At(10))));
        return document;
    }
}
