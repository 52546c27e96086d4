package dev.kubeone.hosts.ssh;

import dev.kubeone.hosts.HostAddress;
import dev.kubeone.hosts.HostException;
import dev.kubeone.hosts.HostException.Kind;
import java.io.IOException;
import java.net.UnknownHostException;
import net.schmizz.sshj.connection.channel.OpenFailException;
import net.schmizz.sshj.transport.TransportException;

/** Why no connection comes about that no waiting heals, each with its own cure. */
final class ConnectionErrors {
    /** How the library begins when client and server have no algorithm of a kind in common. */
    private static final String NOTHING_IN_COMMON = "Unable to reach a settlement";

    private ConnectionErrors() {}

    /** @param cause as the library told it */
    static HostException to(HostAddress at, IOException cause) {
        for (Throwable each = cause; each != null; each = each.getCause()) {
            if (each instanceof UnknownHostException) {
                return told(
                        at,
                        Failures.reason(each),
                        "Write its address, or a name that the worker's DNS knows: ~/.ssh/config is not read.",
                        cause);
            }
            if (each instanceof OpenFailException refused
                    && refused.getReason() == OpenFailException.Reason.ADMINISTRATIVELY_PROHIBITED) {
                return told(
                        at,
                        "the bastion forbids forwarding",
                        "Allow it in the bastion's sshd_config: AllowTcpForwarding, PermitOpen, and no \"restrict\" at the"
                                + " key.",
                        cause);
            }
            if (each instanceof TransportException
                    && String.valueOf(each.getMessage()).startsWith(NOTHING_IN_COMMON)) {
                return told(
                        at,
                        "its sshd offers no algorithm that this client has",
                        "Let it offer a common one besides, such as curve25519-sha256, aes256-ctr, hmac-sha2-256 and an"
                                + " ed25519 host key: KexAlgorithms, Ciphers, MACs, HostKeyAlgorithms of its sshd_config.",
                        cause);
            }
        }
        return Failures.unreachable(at, "cannot be reached" + through(at), cause);
    }

    private static HostException told(HostAddress at, String why, String next, IOException cause) {
        return Failures.of(
                Kind.UNREACHABLE,
                at,
                Failures.where(at) + " cannot be reached" + through(at) + ": " + why + ".",
                next,
                cause);
    }

    private static String through(HostAddress at) {
        return at.bastion() == null ? "" : " through " + Failures.where(at.bastion());
    }
}
