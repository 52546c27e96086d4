package dev.kubeone.workflows.http;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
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
            "(?i)(?:http://|(?!\\w+://))(?:([^:]*)(?::(.*))?@)?(\\[[0-9a-f:.]+]|[\\w.-]+)(?::(\\d{1,5}))?/?");
    private static final int HIGHEST_PORT = 65_535;

    private final Map<String, String> environment;
    private final ProxySelector ofJvm = ProxySelector.getDefault();

    Proxies(Map<String, String> environment) {
        this.environment = environment;
    }

    /**
     * A proxy.
     *
     * @param variable where it is configured
     * @param user "" if it needs no credentials
     */
    record Server(String variable, String host, int port, String user, String password) {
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
                    + " must have the form http://[USER:PASSWORD@]HOST:PORT; SOCKS and TLS proxies are not supported");
        }
        return new Server(variable, url.group(3), port(url), decoded(url.group(1)), decoded(url.group(2)));
    }

    private static int port(Matcher url) {
        return Integer.parseInt(Objects.requireNonNullElse(url.group(4), "80"));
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
            return of(url).map(server -> List.of(new Proxy(
                            Proxy.Type.HTTP, InetSocketAddress.createUnresolved(server.host(), server.port()))))
                    .orElseGet(() -> ofJvm.select(url));
        } catch (HttpSettingsException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
    }

    @Override
    public void connectFailed(URI url, SocketAddress proxy, IOException e) {
        ofJvm.connectFailed(url, proxy, e);
    }
}
