package dev.kubeone.client.manifest;

import dev.kubeone.client.console.ConsoleContext;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.FileBundle;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * A validated manifest with the files and secrets that it references.
 *
 * @param manifest the desired state, with absolute paths
 * @param files the referenced local files that the worker needs
 * @param warnings non-fatal validation findings
 * @param secrets the inline secrets, which are not included in {@code manifest}
 * @param credentials provider and addon template credentials, which are stored only here
 */
public record ManifestFile(
        KubeOneCluster manifest,
        FileBundle files,
        List<String> warnings,
        InlineSecrets secrets,
        ProviderSecrets credentials) {
    public ManifestFile {
        warnings = List.copyOf(warnings);
    }

    /**
     * Returns a copy with all secrets sealed for the worker. Only a sealed manifest may be sent to a server.
     *
     * @param publicKeyset supplies the worker's public keyset; called only if there is a secret to seal
     */
    public ManifestFile sealed(Supplier<String> publicKeyset) {
        if (secrets.none() && credentials.none()) {
            return this;
        }
        var key = publicKeyset.get();
        return new ManifestFile(
                secrets.none() ? manifest : secrets.sealed(key),
                files.withCredentials(credentials.sealed(key)),
                warnings,
                InlineSecrets.NONE,
                ProviderSecrets.NONE);
    }

    /**
     * Returns a copy that includes the provider credentials found on this machine.
     *
     * @param values the entries of the credentials file
     */
    public ManifestFile withCredentials(Map<String, String> values, ConsoleContext around) {
        var found = ProviderSecrets.of(manifest, values, around)
                .with(TemplateSecrets.of(manifest.addons(), values, around))
                .andMachines(manifest, values, around);
        return new ManifestFile(manifest, files, warnings, secrets, found);
    }
}
