package dev.kubeone.client.manifest;

import dev.kubeone.client.console.ConsoleContext;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.FileBundle;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * A manifest that was read and found good, ready to travel.
 *
 * @param manifest what is wanted, its paths absolute
 * @param files what lies beside it and the worker needs
 * @param warnings what the operator should know although the manifest is good
 * @param secrets the secrets that stand in the manifest itself; they are not in {@code manifest}
 * @param credentials the provider's and those that templates of addons use, which are nowhere else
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
     * The same with its own secrets sealed for the worker; only this may be sent to a server.
     *
     * @param publicKeyset is asked for the worker's public keyset if there is a secret to seal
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
     * The same with the provider's credentials as this machine has them.
     *
     * @param values what the credentials file holds, by name
     */
    public ManifestFile withCredentials(Map<String, String> values, ConsoleContext around) {
        var found = ProviderSecrets.of(manifest, values, around)
                .with(TemplateSecrets.of(manifest.addons(), values, around))
                .andMachines(manifest, values, around);
        return new ManifestFile(manifest, files, warnings, secrets, found);
    }
}
