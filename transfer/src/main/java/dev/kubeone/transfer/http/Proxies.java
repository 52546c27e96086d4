package dev.kubeone.transfer.http;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Selects the proxy from {@code HTTPS_PROXY}, {@code HTTP_PROXY} and {@code NO_PROXY}, or their lowercase forms. If the
 * JVM option {@code -Dhttps.proxyHost} or {@code -Dhttp.proxyHost} is set, the JVM decides for that scheme instead.
 */
final class Proxies extends ProxySelector {
    private static final Pattern URL = Pattern.compile(
            "(?i)(?:(https?|socks5h?)://|(?!\\w+://))(?:([^:]*)(?::(.*))?@)?(\\[[0-9a-f:.]+]|[\\w.-]+)(?::(\\d{1,5}))?/?");
    private static final int HIGHEST_PORT = 65_535;

    private final Map<String, String> environment;
    private final ProxySelector ofJvm = ProxySelector.getDefault();

    private final Map<Server, ProxyBridge> bridges = new HashMap<>();

    Proxies(Map<String, String> environment) {
        this.environment = environment;
    }

    /**
     * A proxy.
     *
     * @param variable where it is configured
     * @param user "" if it needs no credentials
     */
    record Server(String variable, String scheme, String host, int port, String user, String password) {
        /** The value of {@code Proxy-Authorization}. */
        Optional<String> authorization() {
            return user.isEmpty() ? Optional.empty() : Optional.of(Http.basic(user, password));
        }

        @Override
        public String toString() {
            return "the proxy " + host + ":" + port + " of " + variable;
        }
    }

    /** Returns the proxy that the environment specifies for a URL. */
    Optional<Server> of(URI url) throws HttpSettingsException {
        var scheme = url.getScheme().toLowerCase(Locale.ROOT);
        var variable = name(scheme + "_proxy");
        var value = value(variable);
        if (value.isEmpty()
                || !scheme.matches("https?")
                || System.getProperty(scheme + ".proxyHost") != null
                || new NoProxy(value(name("no_proxy")))
                        .matches(Objects.requireNonNullElse(url.getHost(), ""), Http.port(url))) {
            return Optional.empty();
        }
        return Optional.of(parsed(variable, value));
    }

    private String name(String lowercase) {
        var uppercase = lowercase.toUpperCase(Locale.ROOT);
        return value(uppercase).isEmpty() ? lowercase : uppercase;
    }

    private String value(String variable) {
        return environment.getOrDefault(variable, "").strip();
    }

    /** The error omits the value, which may contain a password. */
    private static Server parsed(String variable, String value) throws HttpSettingsException {
        var url = URL.matcher(value);
        if (!url.matches() || port(url) > HIGHEST_PORT) {
            throw new HttpSettingsException(variable
                    + " must have the form http://[USER:PASSWORD@]HOST:PORT, or the same with https:// or socks5://");
        }
        return new Server(variable, scheme(url), url.group(4), port(url), decoded(url.group(2)), decoded(url.group(3)));
    }

    private static String scheme(Matcher url) {
        return Objects.requireNonNullElse(url.group(1), "http").toLowerCase(Locale.ROOT);
    }

    private static int port(Matcher url) {
        return url.group(5) != null
                ? Integer.parseInt(url.group(5))
                : switch (scheme(url)) {
                    case "http" -> 80;
                    case "https" -> 443;
                    default -> 1080;
                };
    }

    /** Returns the address of an HTTP proxy, which for other kinds is that of a bridge. */
    private synchronized SocketAddress address(Server server) throws IOException {
        if (server.scheme().equals("http")) {
            return InetSocketAddress.createUnresolved(server.host(), server.port());
        }
        var bridge = bridges.get(server);
        if (bridge == null) {
            bridge = new ProxyBridge(
                    server,
                    server.scheme().equals("https") ? Http.of(environment).tls().sockets() : null);
            bridges.put(server, bridge);
        }
        return bridge.address();
    }

    /** Returns why the latest connection to a SOCKS or TLS proxy failed. */
    synchronized Optional<String> failure(Server server) {
        return Optional.ofNullable(bridges.get(server))
                .map(ProxyBridge::failure)
                .filter(why -> !why.isEmpty());
    }

    /** A plus sign, and a percent sign that starts no escape, are literal. */
    private static String decoded(@Nullable String text) {
        return text == null
                ? ""
                : URLDecoder.decode(
                        text.replaceAll("%(?!\\p{XDigit}{2})", "%25").replace("+", "%2B"), StandardCharsets.UTF_8);
    }

    @Override
    public List<Proxy> select(URI url) {
        try {
            var server = of(url);
            return server.isPresent() ? List.of(new Proxy(Proxy.Type.HTTP, address(server.get()))) : ofJvm.select(url);
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
    }

    @Override
    public void connectFailed(URI url, SocketAddress proxy, IOException e) {
        ofJvm.connectFailed(url, proxy, e);
    }
}
