package dev.kubeone.transfer.http;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.ProxySelector;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * The only source of HTTP clients, so that every request uses the same {@link Proxies} and {@link CaCertificates}.
 * Settings are read on first use, so an invalid one fails only the requests that need it.
 */
public final class Http {
    private static final Duration CONNECT = Duration.ofSeconds(10);
    private static final Set<Integer> REDIRECTS = Set.of(301, 302, 303, 307, 308);
    private static final int MOST_REDIRECTS = 10;
    private static final int MOST_CAUSES = 20;
    private static final String TUNNEL_SCHEMES = "jdk.http.auth.tunneling.disabledSchemes";

    private static final Http OF_PROCESS = of(System.getenv());

    private final Map<String, String> environment;
    private final boolean verifies;
    private final Proxies proxies;
    private final ProxyLogin login = new ProxyLogin();
    private @Nullable Tls tls;
    private @Nullable HttpClient client;

    private Http(Map<String, String> environment, Proxies proxies, boolean verifies) {
        allowProxyPasswords();
        this.environment = environment;
        this.verifies = verifies;
        this.proxies = proxies;
    }

    /**
     * By default, the JDK withholds a proxy's password from HTTPS tunnels. It reads that setting once, so code that builds
     * an HTTP client without an instance of this class must call this first.
     */
    public static void allowProxyPasswords() {
        System.setProperty(TUNNEL_SCHEMES, System.getProperty(TUNNEL_SCHEMES, ""));
    }

    public static Http ofProcess() {
        return OF_PROCESS;
    }

    public static Http of(Map<String, String> environment) {
        return new Http(environment, new Proxies(environment), true);
    }

    /** Returns a client with the same proxies that accepts any certificate. */
    public Http insecure() {
        return new Http(environment, proxies, false);
    }

    /** The value of an {@code Authorization} header. */
    public static String basic(String user, String password) {
        return "Basic " + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(StandardCharsets.UTF_8));
    }

    /** Whether credentials for one URL may be sent to the other. */
    public static boolean sameOrigin(URI one, URI other) {
        return one.getScheme().equalsIgnoreCase(other.getScheme())
                && one.getHost().equalsIgnoreCase(other.getHost())
                && port(one) == port(other);
    }

    static int port(URI url) {
        return url.getPort() >= 0 ? url.getPort() : isHttps(url) ? 443 : 80;
    }

    private static boolean isHttps(URI url) {
        return "https".equalsIgnoreCase(url.getScheme());
    }

    /** Sends a request and returns the status of its response. Does not follow redirects. */
    public int status(HttpRequest.Builder request, Duration limit) throws IOException {
        return send(request, BodyHandlers.discarding(), limit).statusCode();
    }

    /**
     * Downloads a URL and follows redirects, except from HTTPS to HTTP.
     *
     * @param headers {@code Authorization} is sent only to the origin of the URL
     * @param limit for each response, with its body
     * @param megabytes the largest size of the body
     */
    public HttpResponse<byte[]> get(URI url, Map<String, String> headers, Duration limit, int megabytes)
            throws IOException {
        return follow("GET", url, headers, any -> new LimitedBody(megabytes), limit);
    }

    /**
     * Like {@link #get}, for a body of any size. The caller closes that of a response with status 200.
     *
     * @param limit for each response, and then for each read
     */
    public HttpResponse<InputStream> open(String method, URI url, Map<String, String> headers, Duration limit)
            throws IOException {
        return follow(method, url, headers, StreamedBody.handler(limit), limit);
    }

    /** Sends a request with a body, and expects a response of at most a megabyte. Does not follow redirects. */
    public HttpResponse<byte[]> send(
            String method, URI url, Map<String, String> headers, HttpRequest.BodyPublisher body, Duration limit)
            throws IOException {
        var request = request(url).method(method, body);
        headers.forEach(request::header);
        return send(request, any -> new LimitedBody(1), limit);
    }

    private <T> HttpResponse<T> follow(
            String method, URI url, Map<String, String> headers, BodyHandler<T> body, Duration limit)
            throws IOException {
        var next = url;
        for (var n = 0; n <= MOST_REDIRECTS; n++) {
            var request = method.equals("GET")
                    ? request(next)
                    : request(next).method(method, HttpRequest.BodyPublishers.noBody());
            for (var header : headers.entrySet()) {
                if (!header.getKey().equals("Authorization") || sameOrigin(url, next)) {
                    request.header(header.getKey(), header.getValue());
                }
            }
            var response = send(request, body, limit);
            var location = response.headers().firstValue("Location");
            if (!REDIRECTS.contains(response.statusCode()) || location.isEmpty()) {
                return response;
            }
            next = redirected(next, location.get());
        }
        throw new IOException("more than " + MOST_REDIRECTS + " redirects");
    }

    private static HttpRequest.Builder request(URI url) throws IOException {
        if (url.getHost() == null || !String.valueOf(url.getScheme()).matches("(?i)https?")) {
            throw new IOException("not a valid http:// or https:// URL");
        }
        return HttpRequest.newBuilder(url);
    }

    /** Parses a URL, which may come from a server. */
    public static URI url(String text) throws IOException {
        try {
            return new URI(text.replace(" ", "%20"));
        } catch (URISyntaxException e) {
            throw new IOException(withoutSecrets(text) + " is not a valid URL: " + e.getReason());
        }
    }

    /** Removes the user, the password and the query from a URL. */
    public static String withoutSecrets(String url) {
        return url.replaceFirst("\\?.*", "").replaceFirst("//[^/]*@", "//");
    }

    /** Resolves a {@code Location} header. Errors omit the target, which often contains a signature. */
    public static URI redirected(URI from, String location) throws IOException {
        URI to;
        try {
            to = from.resolve(location);
        } catch (IllegalArgumentException malformed) {
            throw new IOException("the server redirects to an invalid URL");
        }
        if (isHttps(from) && !isHttps(to)) {
            throw new IOException("the server redirects from HTTPS to an unencrypted URL");
        }
        return to;
    }

    private <T> HttpResponse<T> send(HttpRequest.Builder request, BodyHandler<T> body, Duration limit)
            throws IOException {
        var proxy = proxies.of(request.build().uri());
        // The JDK sends this header only to the proxy. With an Authenticator, it would drop Authorization headers.
        proxy.flatMap(Proxies.Server::authorization)
                .ifPresent(value -> request.setHeader("Proxy-Authorization", value));
        var through = proxy.map(server -> " (through " + server + ")").orElse("");
        var pending = client().sendAsync(request.build(), body);
        try {
            var response = pending.get(limit.toMillis(), TimeUnit.MILLISECONDS);
            if (response.statusCode() == HttpURLConnection.HTTP_PROXY_AUTH) {
                throw HttpSettingsException.ofProxyLogin(
                        proxy.map(Proxies.Server::toString).orElse("the proxy")
                                + " requires a valid user and password (HTTP 407); specify it as http://USER:PASSWORD@HOST:PORT");
            }
            return response;
        } catch (TimeoutException e) {
            throw new IOException("no response within " + limit.toSeconds() + " s" + through, e);
        } catch (ExecutionException e) {
            var ofProxy = proxy.flatMap(proxies::failure);
            throw ofProxy.isPresent()
                    ? new IOException(ofProxy.get() + through, e)
                    : explained(Objects.requireNonNullElse(e.getCause(), e), through);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw (IOException) new InterruptedIOException("interrupted").initCause(e);
        } finally {
            pending.cancel(true);
        }
    }

    /** The JDK's messages are often empty, or consist of class names. */
    private static IOException explained(Throwable failure, String through) {
        var untrusted = untrusted(failure);
        if (untrusted.isPresent()) {
            return new HttpSettingsException(untrusted.get() + through, failure);
        }
        var why = failure instanceof HttpTimeoutException
                ? "no connection within " + CONNECT.toSeconds() + " s"
                : failure instanceof ConnectException
                        ? "connection refused, or unknown host"
                        : Objects.requireNonNullElse(failure.getMessage(), failure.toString());
        return new IOException(why + through, failure);
    }

    /** Explains a failure if a server's certificate caused it. */
    public static Optional<String> untrusted(Throwable failure) {
        var causes = Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(MOST_CAUSES)
                .toList();
        return causes.stream().anyMatch(CertificateException.class::isInstance)
                ? Optional.of("the server's certificate is not trusted: "
                        + causes.get(causes.size() - 1).getMessage() + "; for a private CA, set " + CaCertificates.FILE)
                : Optional.empty();
    }

    /** Prepares a connection for a library that is built on this class. The calling thread must connect it. */
    public HttpURLConnection connection(URI url) throws IOException {
        var proxy = proxies.of(url);
        var connection = (HttpURLConnection)
                url.toURL().openConnection(proxies.select(url).get(0));
        proxy.filter(server -> !server.user().isEmpty()).map(login::expecting).ifPresent(connection::setAuthenticator);
        if (connection instanceof HttpsURLConnection secure) {
            secure.setSSLSocketFactory(tls().sockets());
        }
        connection.setConnectTimeout((int) CONNECT.toMillis());
        return connection;
    }

    /** For a library that builds its own client. */
    public ProxySelector proxies() {
        return proxies;
    }

    /** The {@code Proxy-Authorization} header for a library that builds its own {@link HttpClient}. */
    public Optional<String> proxyAuthorization(URI url) throws HttpSettingsException {
        return proxies.of(url).flatMap(Proxies.Server::authorization);
    }

    /** @param sockets of the context; connections are reused only with the same instance */
    public record Tls(X509TrustManager trust, SSLContext context, SSLSocketFactory sockets) {}

    public synchronized Tls tls() throws IOException {
        if (tls == null) {
            try {
                var trust = verifies ? CaCertificates.trusted(environment) : new CaCertificates.Unverified();
                var context = SSLContext.getInstance("TLS");
                context.init(JvmKeyStore.managers(), new TrustManager[] {trust}, null);
                tls = new Tls(trust, context, context.getSocketFactory());
            } catch (GeneralSecurityException e) {
                throw new HttpSettingsException("the JVM's trust store or key store is unusable: " + e.getMessage(), e);
            }
        }
        return tls;
    }

    private synchronized HttpClient client() throws IOException {
        if (client == null) {
            client = HttpClient.newBuilder()
                    .version(HttpClient.Version.HTTP_1_1)
                    .connectTimeout(CONNECT)
                    .proxy(proxies)
                    .sslContext(tls().context())
                    .build();
        }
        return client;
    }
}
