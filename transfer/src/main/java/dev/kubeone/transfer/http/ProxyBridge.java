package dev.kubeone.transfer.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kubeone.model.threads.Daemons;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.regex.Pattern;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An HTTP proxy on a loopback port that forwards to a SOCKS5 or TLS proxy, which the JDK's clients cannot use. It has no
 * credentials of its own and passes on those of each request.
 */
final class ProxyBridge {
    private static final Logger LOG = LoggerFactory.getLogger(ProxyBridge.class);
    private static final int CONNECT_MILLIS = 10_000;
    private static final int LARGEST_HEAD = 65_536;
    private static final String LOGIN = "(?im)^Proxy-Authorization: *Basic +(\\S+)\\r\\n";

    private final Proxies.Server server;
    private final @Nullable SSLSocketFactory tls;
    private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getByAddress(new byte[] {127, 0, 0, 1}));
    private volatile String failure = "";

    /** @param tls for a TLS proxy; null for SOCKS */
    ProxyBridge(Proxies.Server server, @Nullable SSLSocketFactory tls) throws IOException {
        this.server = server;
        this.tls = tls;
        start(() -> {
            while (true) {
                var client = listener.accept();
                start(() -> serve(client));
            }
        });
    }

    SocketAddress address() {
        return listener.getLocalSocketAddress();
    }

    /** Why the latest connection failed, or "". HTTP clients report only that this bridge closed theirs. */
    String failure() {
        return failure;
    }

    private void serve(Socket client) throws IOException {
        try (client;
                var proxy = new Socket(Proxy.NO_PROXY)) {
            Socket connected;
            try {
                proxy.connect(new InetSocketAddress(server.host(), server.port()), CONNECT_MILLIS);
                proxy.setSoTimeout(CONNECT_MILLIS);
                connected = tls == null ? throughSocks(client, proxy) : secured(proxy, tls);
                proxy.setSoTimeout(0);
                failure = "";
            } catch (IOException e) {
                failure = Http.untrusted(e)
                        .orElse(e instanceof UnknownHostException ? "unknown host" : String.valueOf(e.getMessage()));
                throw e;
            }
            start(() -> {
                try (connected) {
                    client.getInputStream().transferTo(connected.getOutputStream());
                }
            });
            connected.getInputStream().transferTo(client.getOutputStream());
        }
    }

    private Socket secured(Socket proxy, SSLSocketFactory sockets) throws IOException {
        var secured =
                (SSLSocket) sockets.createSocket(proxy, server.host().replaceAll("[\\[\\]]", ""), server.port(), true);
        var parameters = secured.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        secured.setSSLParameters(parameters);
        secured.startHandshake();
        return secured;
    }

    private Socket throughSocks(Socket client, Socket proxy) throws IOException {
        client.setSoTimeout(CONNECT_MILLIS);
        var head = head(client.getInputStream());
        client.setSoTimeout(0);
        var login = Pattern.compile(LOGIN).matcher(head);
        var credentials = login.find() ? new String(Base64.getDecoder().decode(login.group(1)), UTF_8) : "";
        if (credentials.isEmpty() && !server.user().isEmpty()) {
            // HttpURLConnection sends credentials only when it is challenged.
            send(client, """
                    HTTP/1.1 407 Proxy Authentication Required\r
                    Proxy-Authenticate: Basic realm="SOCKS"\r
                    Connection: close\r
                    Content-Length: 0\r
                    \r
                    """);
            throw new IOException("the request has no credentials for the proxy");
        }
        var request = head.split(" ", 3);
        var tunnel = request[0].equals("CONNECT");
        var target = URI.create(tunnel ? "https://" + request[1] : request[1]);
        Socks.connect(proxy, target.getHost(), Http.port(target), credentials);
        if (tunnel) {
            send(client, "HTTP/1.1 200 Connection established\r\n\r\n");
        } else {
            // The client would reuse the connection for other servers.
            var rest = request[2]
                    .replaceAll(LOGIN, "")
                    .replaceAll("(?im)^(Proxy-)?Connection:.*\\r\\n", "")
                    .replaceFirst("\r\n", "\r\nConnection: close\r\n");
            send(proxy, request[0] + " " + request[1].replaceFirst("^[^/]*//[^/?]*/?", "/") + " " + rest);
        }
        return proxy;
    }

    /** Reads no further than the empty line, because the body is forwarded from the same stream. */
    private static String head(InputStream in) throws IOException {
        var head = new StringBuilder();
        while (head.indexOf("\r\n\r\n", Math.max(0, head.length() - 4)) < 0) {
            var next = in.read();
            if (next < 0 || head.length() > LARGEST_HEAD) {
                throw new IOException("the request is incomplete");
            }
            head.append((char) next);
        }
        return head.toString();
    }

    private static void send(Socket to, String text) throws IOException {
        to.getOutputStream().write(text.getBytes(StandardCharsets.ISO_8859_1));
    }

    private interface Transfer {
        void run() throws IOException;
    }

    private static void start(Transfer work) {
        new Daemons("proxy-bridge").start(() -> {
            try {
                work.run();
            } catch (IOException e) {
                LOG.debug("A connection through the proxy was closed", e);
            }
        });
    }
}
