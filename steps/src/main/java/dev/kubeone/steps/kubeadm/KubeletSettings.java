package dev.kubeone.steps.kubeadm;

import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.steps.render.Yaml;
import java.util.List;

/**
 * The kubelet drop-in file with a host's per-host and cluster-wide settings. It overrides the configuration that the
 * node joined with, so manifest changes reach running nodes.
 */
public final class KubeletSettings {
    /** The kubelet reads every file in this directory. */
    static final String FOLDER = "/etc/kubernetes/kubelet.conf.d";

    public static final String PATH = FOLDER + "/10-kubeone.conf";

    private KubeletSettings() {}

    public static String of(KubeOneCluster manifest, HostConfig host) {
        var document = Yaml.fields().put("apiVersion", KubeletDocument.API).put("kind", KubeletDocument.KIND);
        KubeletDocument.putSettings(document, manifest, host.kubelet().orElse(manifest.kubeletConfig()));
        return Yaml.documents(List.of(document.map()));
    }
}
