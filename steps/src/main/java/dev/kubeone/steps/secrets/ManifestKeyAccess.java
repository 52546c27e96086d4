package dev.kubeone.steps.secrets;

import dev.kubeone.hosts.KeyAccess;
import dev.kubeone.hosts.Secret;
import dev.kubeone.model.beside.FileRefusedException;
import dev.kubeone.model.beside.FileText;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.secret.SecretRef;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Applies the rules for references to the SSH keys, certificates, passphrases and agents that a manifest names. */
public record ManifestKeyAccess(Secrets secrets) implements KeyAccess {
    @Override
    public Optional<String> refusal(String source) {
        if (source.startsWith("env:")) {
            return secrets.sources().refusal(new SecretRef(SecretRef.Source.ENV, source.substring("env:".length())));
        }
        if (source.startsWith("file:")) {
            return secrets.sources().refusal(new SecretRef(SecretRef.Source.FILE, source.substring("file:".length())));
        }
        return secrets.sources().sshRefusal(source);
    }

    @Override
    public String text(Path file) throws IOException {
        try {
            return FileText.of(Files.readAllBytes(file));
        } catch (FileRefusedException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    @Override
    public Optional<Secret> unseal(String reference) {
        try {
            return Optional.of(secrets.resolve(reference));
        } catch (OperatorException otherKey) {
            return Optional.empty(); // the caller reports it with the host
        }
    }
}
