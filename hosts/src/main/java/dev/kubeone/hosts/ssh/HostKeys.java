package dev.kubeone.hosts.ssh;

import dev.kubeone.hosts.HostAddress;
import dev.kubeone.hosts.HostException;
import dev.kubeone.hosts.HostException.Kind;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;

/** The host key policy: use the pinned key if there is one, then known_hosts, then trust on first use if enabled. */
final class HostKeys {
    private static final String IF_YOU_CHANGED_IT =
            "If the host was reinstalled, compare the key with `ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub` on its"
                    + " console, then ";

    private final SshOptions options;
    private final KnownHostsFile file;

    HostKeys(SshOptions options) {
        this.options = options;
        this.file = new KnownHostsFile(options.knownHostsFile());
    }

    /** Creates the verifier for one connection. */
    HostKeyCheck checkOf(HostAddress at) {
        return new HostKeyCheck(at, this);
    }

    List<KnownHostsLine> expected(HostAddress at) {
        if (!at.hostPublicKey().isBlank()) {
            var pinned = HostKey.parse(at.hostPublicKey())
                    .orElseThrow(() -> Failures.credentials(
                            at,
                            "the pinned host key is not a valid public key",
                            "Use the format of the host's /etc/ssh/ssh_host_ed25519_key.pub.",
                            null));
            return List.of(new KnownHostsLine("", nameOf(at), pinned));
        }
        try {
            return file.linesAbout(nameOf(at));
        } catch (IOException e) {
            throw unusableFile(at, e);
        }
    }

    /** Handles a host that has no known key. */
    void acceptNew(HostAddress at, HostKey came) {
        if (!options.acceptNewHostKeys()) {
            throw unknown(at, came);
        }
        remember(at, came);
    }

    /** Whether the host would be rejected only because no key is pinned or recorded for it. */
    boolean needsConfirmation(HostAddress at) {
        return !options.acceptNewHostKeys() && expected(at).isEmpty();
    }

    /** Records a key that has the confirmed fingerprint, unless the host already has a key. */
    void trust(HostAddress at, HostKey came, String confirmed) {
        if (!came.fingerprint().equals(confirmed)) {
            throw Failures.of(
                    Kind.HOST_KEY_MISMATCH,
                    at,
                    Failures.where(at) + " presented the host key " + came.fingerprint() + ", but " + confirmed
                            + " was confirmed. Several hosts may share its address, or this may be a man-in-the-middle attack.",
                    "Verify the key on the host's console, and pin it with sshHostPublicKey.",
                    null);
        }
        var expected = expected(at);
        if (expected.isEmpty()) {
            remember(at, came);
        } else {
            check(at, expected, came);
        }
    }

    private void remember(HostAddress at, HostKey came) {
        try {
            // A concurrent connection may have recorded a different key first.
            check(at, file.remember(nameOf(at), came), came);
        } catch (IOException e) {
            throw unusableFile(at, e);
        }
    }

    void check(HostAddress at, List<KnownHostsLine> expected, HostKey came) {
        if (expected.stream().anyMatch(line -> line.isRevoked() && line.key().equals(came))) {
            throw revoked(at, came);
        }
        if (expected.stream()
                .noneMatch(line -> line.marker().isEmpty() && line.key().equals(came))) {
            throw mismatch(at, expected, came);
        }
    }

    private static String nameOf(HostAddress at) {
        return KnownHostsLine.nameOf(at.host(), at.port());
    }

    private HostException unknown(HostAddress at, HostKey came) {
        return Failures.of(
                Kind.HOST_KEY_MISMATCH,
                at,
                Failures.where(at) + " presented the unknown host key " + came.fingerprint() + ". No key is pinned and "
                        + file.path() + " has no entry for this host.",
                "Run the command on a terminal to confirm the key, or with --accept-new-host-keys. You can also pin the key"
                        + " (sshHostPublicKey or bastionHostPublicKey; ssh_hosts_keys in Terraform) or add it to known_hosts.",
                null);
    }

    private HostException mismatch(HostAddress at, List<KnownHostsLine> expected, HostKey came) {
        boolean pinned = !at.hostPublicKey().isBlank();
        var keys = expected.stream().map(line -> line.key().fingerprint()).collect(Collectors.joining(" or "));
        return Failures.of(
                Kind.HOST_KEY_MISMATCH,
                at,
                Failures.where(at) + " presented the host key " + came.fingerprint() + ", but " + keys
                        + " was expected ("
                        + (pinned ? "pinned" : file.path())
                        + "). The host may have been reinstalled, another host may be"
                        + " using its address, or this may be a man-in-the-middle attack.",
                IF_YOU_CHANGED_IT
                        + (pinned
                                ? "set sshHostPublicKey to the new key."
                                : "remove the old entry: ssh-keygen -R '" + nameOf(at) + "'."),
                null);
    }

    private HostException revoked(HostAddress at, HostKey came) {
        return Failures.of(
                Kind.HOST_KEY_MISMATCH,
                at,
                Failures.where(at) + " presented the host key " + came.fingerprint() + ", which " + file.path()
                        + " marks as revoked. The key may be compromised.",
                "Generate a new host key and investigate why the old one was revoked.",
                null);
    }

    private HostException unusableFile(HostAddress at, IOException cause) {
        return Failures.credentials(
                at,
                "the known_hosts file " + file.path() + " cannot be used: " + Failures.reason(cause),
                "Make the file readable, and writable if new host keys should be saved.",
                cause);
    }
}
