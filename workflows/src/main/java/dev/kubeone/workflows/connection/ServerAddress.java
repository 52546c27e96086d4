package dev.kubeone.workflows.connection;

import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import java.util.regex.Pattern;

/** How the address of a Temporal server is written. */
final class ServerAddress {
    /** A name, an IPv4 address, or an IPv6 address in brackets; then the port. */
    private static final Pattern FORM = Pattern.compile("(\\[[0-9A-Fa-f:.%]+]|[^\\s/:\\[\\]]+):\\d{1,5}");

    private ServerAddress() {}

    /** @throws OperatorException of kind USAGE if it is an URL, or has no port */
    static void require(String address) {
        if (!FORM.matcher(address).matches()) {
            throw new OperatorException(
                    FailureKind.USAGE,
                    "find the Temporal server",
                    address,
                    "the address is not in the form HOST:PORT",
                    "use an address such as temporal.example.com:7233, without http://; TLS is configured separately");
        }
    }
}
