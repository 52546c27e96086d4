package dev.kubeone.client.command;

import dev.kubeone.client.console.ConsoleContext;
import dev.kubeone.manifests.loading.ManifestFile;
import dev.kubeone.manifests.loading.ManifestSource;
import dev.kubeone.manifests.terraform.TerraformFile;

/** Reads a manifest for its images, which are needed before Terraform has provided the name and the hosts. */
final class HostlessManifest {
    private HostlessManifest() {}

    /** The result must not be used for a run. */
    static ManifestFile read(ManifestOption manifest, ConsoleContext console) {
        var terraform = manifest.terraform(console);
        return ManifestSource.of(manifest.file(), console.directory())
                .over(terraform.given() ? terraform : TerraformFile.PLACEHOLDER)
                .with(manifest.credentials(console))
                .load();
    }
}
