package dev.kubeone.client.access;

import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import java.util.List;

/** Interprets the error output of an OpenSSH client that could not log in. */
final class SshFailure {
    private SshFailure() {}

    /** ssh exits with 255 for every error, so only its messages distinguish them. */
    static OperatorException of(String host, List<String> output) {
        var text = String.join("\n", output);
        if (text.contains("Host key verification failed")) {
            var unknown = text.contains("host key is known for");
            return failure(
                    FailureKind.HOST_KEY_MISMATCH,
                    host,
                    line(output, unknown ? "host key is known for" : "Host key for"),
                    unknown
                            ? "pin the key with sshHostPublicKey or bastionHostPublicKey, or pass --accept-new-host-keys"
                            : "find out why the key changed, then update the pinned key or known_hosts");
        }
        if (text.contains("Permission denied (") || text.contains("Too many authentication failures")) {
            return failure(
                    FailureKind.AUTHENTICATION_REJECTED,
                    host,
                    line(output, "ermission denied"),
                    "check sshUsername, and that the key (mode 0600), its passphrase or the agent is on this machine");
        }
        return failure(
                FailureKind.HOST_UNREACHABLE,
                host,
                line(output, ""),
                "check that this machine can reach the host's SSH port");
    }

    private static String line(List<String> output, String containing) {
        return output.stream()
                .filter(line -> !line.isBlank() && line.contains(containing))
                .findFirst()
                .orElse(output.isEmpty() ? "ssh did not respond" : output.get(output.size() - 1));
    }

    private static OperatorException failure(FailureKind kind, String host, String why, String next) {
        return kind.error("open an SSH connection", host, why.strip(), next);
    }
}
