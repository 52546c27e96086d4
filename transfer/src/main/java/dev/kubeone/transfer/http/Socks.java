package dev.kubeone.transfer.http;

import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** The SOCKS5 handshake of RFC 1928 and RFC 1929. The JDK's own takes credentials only from process-wide settings. */
final class Socks {
    private static final int VERSION = 5;
    private static final int NO_LOGIN = 0;
    private static final int PASSWORD = 2;
    private static final int IPV4 = 1;
    private static final int NAME = 3;
    private static final int LONGEST = 255;
    private static final List<String> REFUSALS = List.of(
            "",
            "general failure",
            "not allowed by its rules",
            "network unreachable",
            "host unreachable",
            "connection refused");

    private Socks() {}

    /**
     * Makes the proxy connect to a host, whose name it resolves.
     *
     * @param credentials "USER:PASSWORD", or ""
     */
    static void connect(Socket proxy, String host, int port, String credentials) throws IOException {
        var in = new DataInputStream(proxy.getInputStream());
        var out = new DataOutputStream(new BufferedOutputStream(proxy.getOutputStream()));
        out.write(
                credentials.isEmpty()
                        ? new byte[] {VERSION, 1, NO_LOGIN}
                        : new byte[] {VERSION, 2, NO_LOGIN, PASSWORD});
        out.flush();
        if (in.read() != VERSION) {
            throw new IOException("the proxy does not speak SOCKS5");
        }
        var method = in.read();
        if (method != NO_LOGIN && (method != PASSWORD || !loggedIn(in, out, credentials))) {
            throw new IOException("the proxy requires a valid user and password");
        }
        out.write(new byte[] {VERSION, 1, 0, NAME});
        write(out, host.replaceAll("[\\[\\]]", ""));
        out.writeShort(port);
        out.flush();
        var reply = in.readNBytes(4);
        var code = reply.length < 4 ? 1 : reply[1] & 0xff;
        if (code != 0) {
            throw new IOException("the proxy could not connect to " + host + ":" + port + ": "
                    + (code < REFUSALS.size() ? REFUSALS.get(code) : "SOCKS error " + code));
        }
        // The address and port that the proxy has bound.
        in.skipNBytes((reply[3] == IPV4 ? 4 : reply[3] == NAME ? in.readUnsignedByte() : 16) + 2L);
    }

    private static boolean loggedIn(DataInputStream in, DataOutputStream out, String credentials) throws IOException {
        out.write(1);
        for (var part : credentials.split(":", 2)) {
            write(out, part);
        }
        out.flush();
        return in.read() >= 0 && in.read() == 0;
    }

    private static void write(DataOutputStream out, String text) throws IOException {
        var bytes = text.getBytes(StandardCharsets.UTF_8);
        if (bytes.length > LONGEST) {
            throw new IOException("SOCKS limits the user, password and host name to " + LONGEST + " bytes each");
        }
        out.write(bytes.length);
        out.write(bytes);
    }
}
