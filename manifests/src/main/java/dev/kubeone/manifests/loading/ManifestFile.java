package dev.kubeone.manifests.loading;

import dev.kubeone.model.content.UserContent;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.FileBundle;
import dev.kubeone.model.secret.SudoPasswords;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * A validated manifest with the files and secrets that it references.
 *
 * @param manifest the desired state, with absolute paths
 * @param files the referenced local files that the worker needs
 * @param warnings non-fatal validation diagnostics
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
     * @param variables the caller's environment, if it takes precedence over the worker's; otherwise empty
     * @param forWorker supplies the function that seals a secret; called only if there is a secret to seal
     */
    public ManifestFile sealed(Map<String, String> variables, Supplier<UnaryOperator<String>> forWorker) {
        var outgoing = new OutgoingValues(variables);
        if (secrets.none() && credentials.none() && !outgoing.sealsAny(manifest)) {
            return new ManifestFile(outgoing.escaped(manifest), files, warnings, secrets, credentials);
        }
        var sealer = forWorker.get();
        return new ManifestFile(
                outgoing.sealed(outgoing.escaped(secrets.none() ? manifest : secrets.sealed(sealer)), sealer),
                files.withCredentials(credentials.sealed(sealer)),
                warnings,
                InlineSecrets.NONE,
                ProviderSecrets.NONE);
    }

    /** Returns a copy of a sealed file with another form of its manifest and files. */
    public ManifestFile with(UserContent content) {
        return new ManifestFile(content.manifest(), content.files(), warnings, secrets, credentials);
    }

    /** Returns a copy in which hosts without a {@code sudoPassword} get this one when the manifest is sealed. */
    public ManifestFile withSudoPassword(String password) {
        var all = new InlineSecrets(
                1,
                sealer -> SudoPasswords.withPrompted(
                        secrets.none() ? manifest : secrets.sealed(sealer), sealer.apply(password)));
        return new ManifestFile(manifest, files, warnings, all, credentials);
    }

    /**
     * Returns a copy that includes the provider credentials found on this machine.
     *
     * @param values the entries of the credentials file
     */
    public ManifestFile withCredentials(Map<String, String> values, Caller caller) {
        var found = ProviderSecrets.of(manifest, values, caller)
                .with(TemplateSecrets.of(manifest.addons(), values, caller))
                .andMachines(manifest, values, caller);
        return new ManifestFile(manifest, files, warnings, secrets, found);
    }
}
