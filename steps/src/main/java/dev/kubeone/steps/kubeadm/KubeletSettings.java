package dev.kubeone.steps.kubeadm;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kubeone.model.manifest.FreeForm;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.KubeletField;
import dev.kubeone.steps.render.Yaml;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The kubelet drop-in file with a host's per-host and cluster-wide settings. It overrides the configuration that the
 * node joined with, so manifest changes reach running nodes.
 */
public final class KubeletSettings {
    /** The kubelet reads every file in this directory. */
    static final String DIRECTORY = "/etc/kubernetes/kubelet.conf.d";

    public static final String PATH = DIRECTORY + "/10-kubeone.conf";

    /** The name sorts first, so that the user's own files take precedence. */
    public static final String DEFAULTS_PATH = DIRECTORY + "/0-kubeone.conf";

    /** The kubelet's own thresholds, which it applies only if its main file has none. */
    private static final String EVICTION = "{memory.available: 100Mi, nodefs.available: 10%, nodefs.inodesFree: 5%,"
            + " imagefs.available: 15%, imagefs.inodesFree: 5%, containerfs.available: null, containerfs.inodesFree: null,"
            + " pid.available: null}";

    /** The address of the node-local DNS cache. Must match the component's manifest. */
    public static final String LOCAL_DNS = "169.254.20.10";

    private KubeletSettings() {}

    public static String of(KubeOneCluster manifest, HostConfig host) {
        return Yaml.documents(List.of(fields(manifest, host)));
    }

    /** Returns the name servers of pods. */
    public static List<String> dns(KubeOneCluster manifest) {
        return Yaml.tree(KubeletDocument.withDns(manifest))
                .path("clusterDNS")
                .valueStream()
                .map(JsonNode::asText)
                .toList();
    }

    /**
     * Returns the file that resets the manifest's fields. kubeadm's configuration has the values of the install or the last
     * upgrade, which would otherwise stay in effect after a field is removed from the manifest.
     *
     * @param ownEviction whether the manifest's cluster-wide thresholds replace those of the kubelet
     */
    public static String defaults(List<String> dns, boolean ownEviction) {
        var fields = Stream.of(KubeletField.values())
                // Another order would change the file's digest, which restarts every kubelet.
                .sorted(Comparator.comparing(field -> field.name().startsWith("image")))
                .map(field -> field + ": "
                        + (field == KubeletField.evictionHard && !ownEviction ? EVICTION : field.reset()) + "\n");
        return "apiVersion: " + KubeletDocument.API + "\nkind: " + KubeletDocument.KIND + "\nclusterDNS: "
                + Yaml.tree(dns) + "\ntlsCipherSuites: null\n" + fields.collect(Collectors.joining());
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
