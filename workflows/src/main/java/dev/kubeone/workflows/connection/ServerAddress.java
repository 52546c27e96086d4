package dev.kubeone.workflows.connection;

import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import java.util.regex.Pattern;

/** Validates the address of a Temporal server. */
final class ServerAddress {
    /** A hostname, an IPv4 address or a bracketed IPv6 address, followed by a port. */
    private static final Pattern FORM = Pattern.compile("(\\[[0-9A-Fa-f:.%]+]|[^\\s/:\\[\\]]+):\\d{1,5}");

    private ServerAddress() {}

    /** @throws OperatorException of kind USAGE if the address is a URL or has no port */
    static void require(String address) {
        if (!FORM.matcher(address).matches()) {
            throw FailureKind.USAGE.error(
                    "find the Temporal server",
                    address,
                    "the address is not in the form HOST:PORT",
                    "use an address such as temporal.example.com:7233, without http://; TLS is configured separately");
        }
    }
}
