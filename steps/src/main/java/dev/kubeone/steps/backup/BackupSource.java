package dev.kubeone.steps.backup;

import dev.kubeone.manifests.writing.ManifestWriter;
import dev.kubeone.model.backup.Backup;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.manifest.KubeOneCluster;
import java.util.List;

/**
 * What a backup takes from the manifest.
 *
 * @param manifest the manifest as YAML, without secrets
 */
public record BackupSource(String manifest, String endpoint, List<Backup.ControlPlane> controlPlanes) {

    public static BackupSource of(KubeOneCluster manifest) {
        return new BackupSource(
                ManifestWriter.yaml(manifest),
                endpoint(manifest),
                members(manifest.controlPlane().hosts()));
    }

    public static String endpoint(KubeOneCluster manifest) {
        return manifest.apiEndpoint().host() + ":" + manifest.apiEndpoint().port();
    }

    /** For the stored plans that lack the manifest's fields. */
    static BackupSource of(String manifest, List<HostConfig> controlPlanes) {
        return new BackupSource(manifest, "", members(controlPlanes));
    }

    private static List<Backup.ControlPlane> members(List<HostConfig> hosts) {
        return hosts.stream()
                .map(host -> new Backup.ControlPlane(host.displayName(), host.privateAddress()))
                .toList();
    }
}
