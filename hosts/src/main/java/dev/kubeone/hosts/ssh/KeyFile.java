package dev.kubeone.hosts.ssh;

import dev.kubeone.hosts.HostAddress;
import dev.kubeone.hosts.HostException;
import dev.kubeone.hosts.KeyAccess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.util.Optional;
import net.schmizz.sshj.DefaultConfig;
import net.schmizz.sshj.SSHClient;
import net.schmizz.sshj.common.Buffer;
import net.schmizz.sshj.common.KeyType;
import net.schmizz.sshj.userauth.keyprovider.KeyProvider;
import net.schmizz.sshj.userauth.password.PasswordFinder;
import net.schmizz.sshj.userauth.password.PasswordUtils;
import org.jspecify.annotations.Nullable;

/** A loaded private key with its public key or certificate. */
record KeyFile(PrivateKey getPrivate, PublicKey getPublic) implements KeyProvider {

    private static final DefaultConfig FORMATS = new DefaultConfig();

    static KeyFile read(HostAddress at, KeyAccess access) {
        var passphrase = Optional.of(at.passphrase())
                .filter(reference -> !reference.isBlank())
                .map(reference -> LoginSecret.PASSPHRASE.resolve(at, reference, access));
        var text = text(at, at.privateKeyFile(), "private key");
        KeyFormat.problem(text, passphrase.isPresent()).ifPresent(problem -> {
            throw Failures.credentials(
                    at, "the private key " + at.privateKeyFile() + " " + problem.what(), problem.next(), null);
        });
        try (var reader = new SSHClient(FORMATS)) {
            PasswordFinder finder = passphrase
                    .map(secret -> PasswordUtils.createOneOff(secret.reveal().toCharArray()))
                    .orElse(null);
            var keys = reader.loadKeys(text, null, finder);
            var secretKey = keys.getPrivate();
            var shown = at.certificateFile().isBlank() ? keys.getPublic() : certificate(at);
            return new KeyFile(secretKey, shown);
        } catch (HostException e) {
            throw e;
        } catch (IOException | RuntimeException e) {
            // sshj throws a variety of unchecked exceptions for malformed key files.
            throw Failures.credentials(
                    at,
                    "the private key " + at.privateKeyFile() + " cannot be read: " + Failures.reason(e),
                    passphrase.isPresent()
                            ? "Check that the passphrase" + LoginSecret.location(at.passphrase())
                                    + " is correct by running" + " `ssh-keygen -y -f " + at.privateKeyFile() + "`."
                            : "If the key is encrypted, specify its passphrase as env:NAME or file:PATH. Otherwise, check the file"
                                    + " with `ssh-keygen -y -f " + at.privateKeyFile() + "`.",
                    e);
        }
    }

    /** Reads the configured certificate. */
    static PublicKey certificate(HostAddress at) {
        var key = HostKey.parse(text(at, at.certificateFile(), "certificate"));
        try {
            if (key.isPresent() && key.get().type().endsWith("-cert-v01@openssh.com")) {
                return new Buffer.PlainBuffer(key.get().blob()).readPublicKey();
            }
        } catch (IOException e) {
            throw noCertificate(at, e);
        }
        throw noCertificate(at, null);
    }

    private static RuntimeException noCertificate(HostAddress at, @Nullable IOException cause) {
        return Failures.credentials(
                at,
                "the file " + at.certificateFile() + " is not an OpenSSH certificate",
                "Specify the *-cert.pub file created by `ssh-keygen -s`.",
                cause);
    }

    private static String text(HostAddress at, String file, String what) {
        try {
            return Files.readString(Path.of(file));
        } catch (IOException e) {
            throw Failures.credentials(
                    at,
                    "the " + what + " " + file + " cannot be read: "
                            + (e instanceof NoSuchFileException ? "no such file" : Failures.reason(e)),
                    "Check the path and its permissions on the worker's machine.",
                    e);
        }
    }

    @Override
    public KeyType getType() {
        return KeyType.fromKey(getPublic);
    }

    @Override
    public String toString() {
        return "key " + getType();
    }
}
