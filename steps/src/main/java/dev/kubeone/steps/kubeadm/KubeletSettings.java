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
        var document = Yaml.fields().put("apiVersion", KubeletDocument.API).put("kind", KubeletDocument.KIND);
        KubeletDocument.putSettings(document, manifest, host.kubelet().orElse(manifest.kubeletConfig()));
        return Yaml.documents(List.of(document.map()));
    }
}
