package dev.kubeone.steps.backup;

import dev.kubeone.manifests.writing.ManifestWriter;
import dev.kubeone.model.backup.Backup;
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
                manifest.apiEndpoint().host() + ":" + manifest.apiEndpoint().port(),
                manifest.controlPlane().hosts().stream()
                        .map(host -> new Backup.ControlPlane(host.displayName(), host.privateAddress()))
                        .toList());
    }
}
