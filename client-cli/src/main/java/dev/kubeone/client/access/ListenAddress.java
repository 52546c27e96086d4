package dev.kubeone.client.access;

import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.regex.Pattern;

/**
 * A local address given on the command line.
 *
 * @param option the flag that set it
 * @param host a name or an IP address; "" for all interfaces
 * @param port 0 for any free port
 */
public record ListenAddress(String option, String host, int port) {
    private static final Pattern FORM = Pattern.compile("(\\[[0-9A-Fa-f:.]+]|[\\w.-]*):(\\d{1,5})");
    private static final int LAST_PORT = 65_535;
    private static final int BACKLOG = 128;

    /** @throws OperatorException of kind USAGE unless the text has the form {@code [HOST]:PORT} */
    public static ListenAddress parse(String option, String text) {
        var matcher = FORM.matcher(text);
        if (!matcher.matches() || Integer.parseInt(matcher.group(2)) > LAST_PORT) {
            throw FailureKind.USAGE.error(
                    "read " + option,
                    "",
                    "\"" + text + "\" is not a valid address",
                    "use a host and a port up to 65535, such as 127.0.0.1:8888");
        }
        return new ListenAddress(option, matcher.group(1), Integer.parseInt(matcher.group(2)));
    }

    /** @throws OperatorException of kind USAGE if the address is in use or is not one of this machine */
    public ServerSocket bind() {
        try {
            return host.isEmpty()
                    ? new ServerSocket(port, BACKLOG)
                    : new ServerSocket(port, BACKLOG, InetAddress.getByName(host));
        } catch (IOException cause) {
            throw FailureKind.USAGE.error(
                    "listen on " + host + ":" + port,
                    "",
                    String.valueOf(cause.getMessage()),
                    "choose another value for " + option,
                    cause);
        }
    }

    /** Returns the URL at which this machine reaches the bound socket. */
    public String url(ServerSocket bound) {
        return "http://" + (bound.getInetAddress().isAnyLocalAddress() ? "127.0.0.1" : host) + ":"
                + bound.getLocalPort();
    }
}
