package dev.kubeone.steps.kubeadm;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kubeone.model.manifest.FreeForm;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.steps.render.Yaml;
import java.util.List;
import java.util.Map;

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
        return Yaml.documents(List.of(fields(manifest, host)));
    }

    /** Returns the host's whole configuration after an upgrade, without the kubelet's and kubeadm's defaults. */
    public static JsonNode effective(KubeOneCluster manifest, HostConfig host) {
        return Yaml.tree(FreeForm.merged(KubeletDocument.withDns(manifest), fields(manifest, host)));
    }

    /** Only this file has {@code extraConfig}, so a field that is removed there returns to its default at once. */
    private static Map<String, Object> fields(KubeOneCluster manifest, HostConfig host) {
        var kubelet = host.kubelet().orElse(manifest.kubeletConfig());
        var document = Yaml.fields().put("apiVersion", KubeletDocument.API).put("kind", KubeletDocument.KIND);
        KubeletDocument.putSettings(document, manifest, kubelet);
        return FreeForm.merged(document.map(), kubelet.extraConfig());
    }
}
