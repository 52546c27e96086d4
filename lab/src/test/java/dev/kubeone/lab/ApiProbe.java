package dev.kubeone.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/**
 * Sends reads and writes at a fixed rate as the cluster admin, either through the load balancer over a new connection each
 * time, or through a proxy with one long-lived connection. Records the requests that fail or take more than three seconds.
 * etcd can drop a write that is in flight when its leadership moves, with any tool, so those writes are counted separately.
 */
public final class ApiProbe implements AutoCloseable {
    private static final int SLOW_MS = 3000;
    private static final int LIMIT_MS = 20_000;
    /**
     * Writes that overlap must not share an object. The API server repeats each one that conflicts, which turns a slow
     * moment of etcd into a queue that keeps growing.
     */
    private static final int OBJECTS = 100;

    private static final String ON_HOST =
            "f=/etc/kubernetes/admin.conf; " + "get() { awk -v k=\"$1:\" '$1 == k {print $2}' $f | base64 -d; }; ";

    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
    private final ExecutorService requests = Executors.newCachedThreadPool();
    private final List<Bad> bad = Collections.synchronizedList(new ArrayList<>());
    private final List<CompletableFuture<Void>> beingClassified = new CopyOnWriteArrayList<>();
    private final AtomicLong dropped = new AtomicLong();
    private final Handovers handovers;
    private final LabHosts hosts;
    private final AtomicLong lastAnswer = new AtomicLong();
    private final AtomicLong longestGap = new AtomicLong();
    private final AtomicLong repeated = new AtomicLong();
    private final URI base;
    private final ScheduledFuture<?> ticking;
    private volatile SSLContext tls;
    private int sent;

    /** @param perSecond the request rate; every second request is a write */
    public ApiProbe(LabHosts hosts, int perSecond) {
        this(hosts, perSecond, endpoint(hosts));
    }

    public ApiProbe(LabHosts hosts, int perSecond, URI base) {
        this.hosts = hosts;
        this.base = base;
        handovers = new Handovers(hosts::etcdLeaderLogs);
        var host = hosts.controlPlane(1);
        reloadKubeconfig();
        hosts.onHost(host, """
                printf -- '---\\n{apiVersion: v1, kind: ConfigMap, metadata: {name: probe-%%d}}\\n' $(seq 0 %d) |
                  kubectl --kubeconfig /etc/kubernetes/admin.conf -n default apply --server-side --validate=false -f -
                """.formatted(OBJECTS - 1));
        lastAnswer.set(System.nanoTime());
        ticking = clock.scheduleAtFixedRate(this::send, 0, 1000 / perSecond, TimeUnit.MILLISECONDS);
    }

    public static URI endpoint(LabHosts hosts) {
        return URI.create(
                hosts.onHost(hosts.controlPlane(1), "awk '$1 == \"server:\" {print $2}' /etc/kubernetes/admin.conf")
                        .strip());
    }

    /** Continues with the current CAs and client certificate of the first control plane. */
    public void reloadKubeconfig() {
        tls = adminTls(hosts, hosts.controlPlane(1));
    }

    static SSLContext adminTls(LabHosts hosts, String host) {
        return tls(
                hosts.onHost(host, ON_HOST + "get certificate-authority-data"),
                hosts.onHost(host, ON_HOST + "get client-certificate-data"),
                hosts.onHost(host, ON_HOST + "get client-key-data | openssl pkcs8 -topk8 -nocrypt"));
    }

    private void send() {
        var number = ++sent;
        requests.execute(() -> one(number));
    }

    private void one(int number) {
        var sentAt = Instant.now();
        var began = System.nanoTime();
        var what = number % 2 == 0 ? "read" : "write";
        String problem;
        try {
            var answer = request(number);
            // An API server that stops responds so on open connections, and client-go repeats the request.
            if (answer.status() == 503 && base.getScheme().equals("http")) {
                repeated.incrementAndGet();
                answer = request(number);
            }
            problem = answer.status() < 300 ? "" : "status " + answer.status() + " " + answer.body();
        } catch (IOException e) {
            problem = e.toString();
        }
        var took = (System.nanoTime() - began) / 1_000_000;
        if (problem.isEmpty() && what.equals("write")) {
            var now = System.nanoTime();
            longestGap.accumulateAndGet(now - lastAnswer.getAndSet(now), Math::max);
        }
        var request = new Bad(sentAt, what, took, problem.isEmpty() ? "slow" : problem);
        if (what.equals("write") && problem.startsWith("status 5")) {
            beingClassified.add(CompletableFuture.runAsync(() -> classify(request), requests));
        } else if (!problem.isEmpty() || took > SLOW_MS) {
            bad.add(request);
        }
    }

    private void classify(Bad write) {
        if (handovers.interrupted(write.sent(), write.sent().plusMillis(write.tookMs()))) {
            dropped.incrementAndGet();
        } else {
            bad.add(write);
        }
    }

    private Answer request(int number) throws IOException {
        return number % 2 == 0 ? read() : write(number);
    }

    private Answer read() throws IOException {
        return answer(connection("/api/v1/namespaces/default/configmaps?limit=5"));
    }

    private Answer write(int number) throws IOException {
        var name = "probe-" + number / 2 % OBJECTS;
        var connection = connection("/api/v1/namespaces/default/configmaps/" + name);
        connection.setRequestMethod("PUT");
        connection.setRequestProperty("Content-Type", "application/json");
        connection.setDoOutput(true);
        var body = """
                {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "%s"}, "data": {"n": "%d"}}
                """.formatted(name, number);
        connection.getOutputStream().write(body.getBytes(StandardCharsets.UTF_8));
        return answer(connection);
    }

    /** Returns the response body of a GET request through the load balancer. */
    public String get(String path) throws IOException {
        var connection = connection(path);
        try (var body = connection.getInputStream()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private HttpURLConnection connection(String path) throws IOException {
        var connection = (HttpURLConnection) base.resolve(path).toURL().openConnection();
        if (connection instanceof HttpsURLConnection secure) {
            secure.setSSLSocketFactory(tls.getSocketFactory());
        }
        connection.setConnectTimeout(LIMIT_MS);
        connection.setReadTimeout(LIMIT_MS);
        connection.setRequestProperty("Connection", "close");
        return connection;
    }

    private static Answer answer(HttpURLConnection connection) throws IOException {
        var status = connection.getResponseCode();
        try (var body = status < 400 ? connection.getInputStream() : connection.getErrorStream()) {
            var text = body == null ? "" : new String(body.readAllBytes(), StandardCharsets.UTF_8);
            // client-go repeats a request that a stopping server did not accept. kubectl proxy cannot repeat a write.
            return new Answer(status == 500 && text.contains("graceful shutdown GOAWAY") ? 503 : status, text.strip());
        }
    }

    private record Answer(int status, String body) {}

    /** Fails if any request failed or was slow. The failure message includes the load balancer's log. */
    void assertNoneBad() {
        assertThat(bad()).as("load balancer log:%n%s", hosts.balancerLog()).isEmpty();
    }

    /** Returns the longest time in which no write succeeded, including the time since the last one. */
    public Duration longestGap() {
        return Duration.ofNanos(Math.max(longestGap.get(), System.nanoTime() - lastAnswer.get()));
    }

    /** Returns the requests that failed, without those that were only slow. */
    public List<Bad> failed() {
        return bad().stream().filter(each -> !each.problem().equals("slow")).toList();
    }

    /** Describes the requests so far, for a test's output. */
    public String summary() {
        return failed().size() + " of " + sent + " requests failed, " + (bad().size() - failed().size())
                + " took over 3 s, " + dropped + " more writes failed during a handover of etcd's leadership"
                + (repeated.get() == 0 ? "" : ", " + repeated + " were repeated after status 503");
    }

    public int sent() {
        return sent;
    }

    /** Returns the requests that failed or were slow. */
    List<Bad> bad() {
        beingClassified.forEach(CompletableFuture::join);
        return List.copyOf(bad);
    }

    /** A request that failed or was slow. */
    public record Bad(Instant sent, String what, long tookMs, String problem) {
        @Override
        public String toString() {
            return sent + " " + what + " took " + tookMs + " ms: " + problem;
        }
    }

    private static SSLContext tls(String ca, String certificate, String key) {
        try {
            var trusted = store();
            for (var each : ca.split("(?=-----BEGIN)")) {
                trusted.setCertificateEntry("ca-" + trusted.size(), certificate(each));
            }
            var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(trusted);
            var own = store();
            var encoded = Base64.getMimeDecoder().decode(key.replaceAll("-----[^-]+-----", ""));
            own.setKeyEntry(
                    "admin",
                    KeyFactory.getInstance("RSA").generatePrivate(new PKCS8EncodedKeySpec(encoded)),
                    new char[0],
                    new Certificate[] {certificate(certificate)});
            var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            keys.init(own, new char[0]);
            var context = SSLContext.getInstance("TLS");
            context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("could not load the admin credentials", e);
        }
    }

    private static KeyStore store() throws GeneralSecurityException, IOException {
        var store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        return store;
    }

    private static Certificate certificate(String pem) throws GeneralSecurityException {
        return CertificateFactory.getInstance("X.509")
                .generateCertificate(new ByteArrayInputStream(pem.getBytes(StandardCharsets.US_ASCII)));
    }

    @Override
    public void close() {
        ticking.cancel(true);
        clock.shutdownNow();
        requests.shutdownNow();
    }
}
