package dev.kubeone.hosts.ssh;

import dev.kubeone.hosts.HostAddress;
import dev.kubeone.hosts.HostException;
import dev.kubeone.hosts.HostException.Kind;
import java.io.IOException;
import java.net.UnknownHostException;
import net.schmizz.sshj.connection.channel.OpenFailException;
import net.schmizz.sshj.transport.TransportException;

/** Recognizes connection errors that retrying cannot resolve and suggests a fix for each. */
final class ConnectionErrors {
    /** The prefix of the sshj error for a failed algorithm negotiation. */
    private static final String NOTHING_IN_COMMON = "Unable to reach a settlement";

    private ConnectionErrors() {}

    /** @param cause the exception thrown by sshj */
    static HostException to(HostAddress at, IOException cause) {
        for (Throwable each = cause; each != null; each = each.getCause()) {
            if (each instanceof UnknownHostException) {
                return withAdvice(
                        at,
                        Failures.reason(each),
                        "Use an IP address or a name that the worker can resolve. ~/.ssh/config is not read.",
                        cause);
            }
            if (each instanceof OpenFailException refused
                    && refused.getReason() == OpenFailException.Reason.ADMINISTRATIVELY_PROHIBITED) {
                return withAdvice(
                        at,
                        "the bastion does not allow TCP forwarding",
                        "Check AllowTcpForwarding and PermitOpen in the bastion's sshd_config, and remove any \"restrict\" option from the key.",
                        cause);
            }
            if (each instanceof TransportException
                    && String.valueOf(each.getMessage()).startsWith(NOTHING_IN_COMMON)) {
                return withAdvice(
                        at,
                        "sshd offers no algorithm that this client supports",
                        "Enable common algorithms, such as curve25519-sha256, aes256-ctr, hmac-sha2-256 and an ed25519 host key,"
                                + " with KexAlgorithms, Ciphers, MACs and HostKeyAlgorithms in sshd_config.",
                        cause);
            }
        }
        return Failures.unreachable(at, "is unreachable" + through(at), cause);
    }

    private static HostException withAdvice(HostAddress at, String why, String next, IOException cause) {
        return Failures.of(
                Kind.UNREACHABLE,
                at,
                Failures.where(at) + " is unreachable" + through(at) + ": " + why + ".",
                next,
                cause);
    }

    private static String through(HostAddress at) {
        return at.bastion() == null ? "" : " through " + Failures.where(at.bastion());
    }
}
