package dev.kubeone.transfer.http;

import java.math.BigInteger;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The destinations that bypass the proxy, with the syntax and meaning that {@code NO_PROXY} has in Go, and therefore in
 * kubectl and Helm. Names are never resolved.
 */
record NoProxy(String entries) {
    private static final Pattern LITERAL =
            Pattern.compile("((25[0-5]|2[0-4]\\d|1?\\d?\\d)(\\.(?!$)|$)){4}|[0-9a-f]*:[0-9a-f:.]+");
    private static final Pattern RANGE = Pattern.compile("(.+)/(\\d{1,3})");
    private static final Pattern WITH_PORT = Pattern.compile("(\\[.+]|[^:]+):(\\d+)");

    boolean matches(String host, int port) {
        var name = host.toLowerCase(Locale.ROOT);
        return name.equals("localhost")
                || address(name).filter(InetAddress::isLoopbackAddress).isPresent()
                || Stream.of(entries.toLowerCase(Locale.ROOT).split(","))
                        .map(String::strip)
                        .anyMatch(entry -> matches(entry, name, port));
    }

    private static boolean matches(String entry, String host, int port) {
        if (entry.equals("*")) {
            return true;
        }
        var withPort = WITH_PORT.matcher(entry);
        if (withPort.matches()) {
            return withPort.group(2).equals(String.valueOf(port)) && matches(withPort.group(1), host, port);
        }
        var address = address(host);
        if (address.isPresent()) {
            var range = RANGE.matcher(entry);
            return range.matches()
                    ? address(range.group(1))
                            .filter(network -> contains(network, Integer.parseInt(range.group(2)), address.get()))
                            .isPresent()
                    : address(entry).equals(address);
        }
        var domain = entry.startsWith("*.") ? entry.substring(1) : entry;
        return !domain.isEmpty()
                && (domain.startsWith(".") ? host.endsWith(domain) : ("." + host).endsWith("." + domain));
    }

    private static boolean contains(InetAddress network, int prefix, InetAddress address) {
        var hostBits = network.getAddress().length * Byte.SIZE - prefix;
        return hostBits >= 0
                && network.getAddress().length == address.getAddress().length
                && new BigInteger(1, network.getAddress())
                                .xor(new BigInteger(1, address.getAddress()))
                                .bitLength()
                        <= hostBits;
    }

    private static Optional<InetAddress> address(String text) {
        var bare = text.replaceAll("^\\[|]$", "");
        try {
            return LITERAL.matcher(bare).matches() ? Optional.of(InetAddress.getAllByName(bare)[0]) : Optional.empty();
        } catch (UnknownHostException malformed) {
            return Optional.empty();
        }
    }
}
