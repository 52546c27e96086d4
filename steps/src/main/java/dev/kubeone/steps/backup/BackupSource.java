package dev.kubeone.steps.backup;

import dev.kubeone.model.backup.Backup;
import dev.kubeone.model.content.UserContent;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.steps.secrets.Secrets;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * What a backup takes from the manifest.
 *
 * @param manifest returns it as YAML, given the cluster's Kubernetes version
 * @param files those that it names, by their paths relative to it
 */
public record BackupSource(
        UnaryOperator<String> manifest,
        Map<String, byte[]> files,
        String endpoint,
        List<Backup.ControlPlane> controlPlanes) {

    /** @param content opened */
    public static BackupSource of(UserContent content, Secrets secrets) {
        var manifest = content.manifest();
        var portable = new PortableManifest(content, secrets);
        return new BackupSource(
                portable::yaml,
                portable.files(),
                endpoint(manifest),
                members(manifest.controlPlane().hosts()));
    }

    /** For the stored plans that have only the manifest's text, or not even that. */
    static BackupSource of(String manifest, List<HostConfig> controlPlanes) {
        return new BackupSource(version -> manifest, Map.of(), "", members(controlPlanes));
    }

    public static String endpoint(KubeOneCluster manifest) {
        return manifest.apiEndpoint().host() + ":" + manifest.apiEndpoint().port();
    }

    private static List<Backup.ControlPlane> members(List<HostConfig> hosts) {
        return hosts.stream()
                .map(host -> new Backup.ControlPlane(host.displayName(), host.privateAddress()))
                .toList();
    }
}
