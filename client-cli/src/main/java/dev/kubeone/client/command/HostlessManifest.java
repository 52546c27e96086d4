package dev.kubeone.client.command;

import dev.kubeone.client.console.ConsoleContext;
import dev.kubeone.manifests.loading.ManifestFile;
import dev.kubeone.manifests.loading.ManifestSource;
import dev.kubeone.manifests.terraform.TerraformFile;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Reads a manifest for its images, which are needed before Terraform has provided the name and the hosts. */
final class HostlessManifest {
    private static final TerraformFile PLACEHOLDER =
            new TerraformFile("placeholder hosts", """
            {"kubeone_hosts": {"value": {"control_plane":
                {"cluster_name": "example", "public_address": ["host.invalid"], "ssh_user": "root"}}}}
            """.getBytes(StandardCharsets.UTF_8));

    private HostlessManifest() {}

    /** Omits the warnings about fields that the placeholder replaces. */
    static List<String> warnings(ManifestFile file) {
        return file.warnings().stream()
                .filter(warning -> !warning.matches(".*: is overridden by .*Terraform output.*"))
                .toList();
    }

    /** The result must not be used for a run. */
    static ManifestFile read(ManifestOption manifest, ConsoleContext console) {
        var terraform = manifest.terraform(console);
        return ManifestSource.of(manifest.file(), console.directory())
                .over(terraform.given() ? terraform : PLACEHOLDER)
                .with(manifest.credentials(console))
                .load();
    }
}
