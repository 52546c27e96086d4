package dev.kubeone.steps.kubeadm;

import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.steps.render.Yaml;
import java.util.List;

/**
 * What the manifest says of one host's kubelet, by the host or for the whole cluster. It is read after the configuration that
 * the node joined with, and wins: so what changes in the manifest reaches nodes that run.
 */
public final class KubeletSettings {
    /** The kubelet reads every file of it. */
    static final String FOLDER = "/etc/kubernetes/kubelet.conf.d";

    public static final String PATH = FOLDER + "/10-kubeone.conf";

    private KubeletSettings() {}

    /** Content of the file. */
    public static String of(KubeOneCluster manifest, HostConfig host) {
        var kubelet = host.kubelet().orElse(manifest.kubeletConfig());
        return Yaml.documents(List.of(Yaml.fields()
                .put("apiVersion", KubeletDocument.API)
                .put("kind", KubeletDocument.KIND)
                .put("containerLogMaxSize", manifest.loggingConfig().containerLogMaxSize())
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
                .put("podPidsLimit", kubelet.podPidsLimit())
                .map()));
    }
}
