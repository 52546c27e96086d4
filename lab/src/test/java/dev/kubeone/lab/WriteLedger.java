package dev.kubeone.lab;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;
import org.awaitility.Awaitility;

/**
 * Creates a ConfigMap or a Secret every second through each API server, bypassing the load balancer, and records the acknowledged
 * ones. Each server must also find the newest one and a random one. A request may fail, but must not give a wrong result.
 */
final class WriteLedger implements AutoCloseable {
    private static final String PATH = "/api/v1/namespaces/default/";
    private static final ObjectMapper JSON = new ObjectMapper();

    /** Less than a restore adds to the revision, and more than is written during one. */
    private static final long BEFORE_BUMP = 100_000;

    private static final int MOST_SERVERS = 6;

    /** A rotation rewrites every Secret, so most writes are ConfigMaps. */
    private static final int WRITES_PER_SECRET = 25;

    private volatile List<String> servers;
    private volatile HttpClient http;
    private final ScheduledExecutorService clock = Executors.newScheduledThreadPool(MOST_SERVERS);
    private final List<Future<?>> writers = new ArrayList<>();
    private final List<Write> acknowledged = new CopyOnWriteArrayList<>();
    private final List<Loss> announced = new CopyOnWriteArrayList<>();
    private final List<String> notFound = new CopyOnWriteArrayList<>();
    private final AtomicLong reads = new AtomicLong();
    private final AtomicLong unanswered = new AtomicLong();

    private int reader;

    private record Write(String kind, String name, String server, long revision) {}

    private record Loss(long after, long before) {}

    /** Starts to write, or continues with other credentials and servers. */
    void follow(SSLContext tls, List<String> addresses) {
        servers = addresses;
        http = HttpClient.newBuilder()
                .sslContext(tls)
                .version(HttpClient.Version.HTTP_1_1)
                .build();
        IntStream.range(writers.size(), MOST_SERVERS)
                .forEach(n -> writers.add(clock.scheduleWithFixedDelay(
                        () -> servers.stream().skip(n).findFirst().ifPresent(this::round), 0, 1, TimeUnit.SECONDS)));
    }

    /** Accepts the loss of the writes between a backup's revision and the next restore. */
    void announceRestoreOf(long revision) {
        var newest = acknowledged.stream().mapToLong(Write::revision).max().orElse(revision);
        announced.add(new Loss(revision, newest + BEFORE_BUMP));
    }

    /** Reads an API path. After a failure, the next call uses the next server. */
    String get(String path) throws IOException {
        var known = servers;
        var uri = URI.create("https://" + known.get(reader++ % known.size()) + ":6443" + path);
        try {
            var response = send(HttpRequest.newBuilder(uri).timeout(Duration.ofSeconds(3)));
            if (response.statusCode() != 200) {
                throw new IOException(uri + " returned " + response.statusCode());
            }
            reader--;
            return response.body();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("reading " + uri);
        }
    }

    private boolean mustExist(Write write) {
        return announced.stream()
                .noneMatch(loss -> write.revision() > loss.after() && write.revision() < loss.before());
    }

    private void round(String server) {
        try {
            var size = acknowledged.size();
            if (size > 0) {
                read(server, acknowledged.get(size - 1));
                read(server, acknowledged.get(ThreadLocalRandom.current().nextInt(size)));
            }
            var name = "write-" + UUID.randomUUID();
            var kind = size % WRITES_PER_SECRET == 0 ? "secrets" : "configmaps";
            var response = send(request(server, kind)
                    .header("Content-Type", "application/json")
                    .POST(HttpRequest.BodyPublishers.ofString("{\"metadata\":{\"name\":\"" + name + "\"}}")));
            if (response.statusCode() == 201) {
                acknowledged.add(new Write(
                        kind,
                        name,
                        server,
                        JSON.readTree(response.body())
                                .at("/metadata/resourceVersion")
                                .asLong()));
            }
        } catch (IOException e) {
            unanswered.incrementAndGet();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private int read(String server, Write write) throws IOException, InterruptedException {
        var status = send(request(server, write.kind() + "/" + write.name())).statusCode();
        reads.incrementAndGet();
        if (status == 404 && mustExist(write)) {
            notFound.add(Instant.now() + " " + server + " " + write);
        }
        return status;
    }

    /** Asserts that every API server accepts writes and has all acknowledged ones. */
    void assertComplete(String after) throws IOException, InterruptedException {
        assertThat(writers).noneMatch(Future::isDone);
        var known = acknowledged.size();
        Awaitility.await("a write through every API server after " + after)
                .atMost(Duration.ofSeconds(30))
                .until(() -> acknowledged.stream()
                        .skip(known)
                        .map(Write::server)
                        .toList()
                        .containsAll(servers));
        var all = List.copyOf(acknowledged);
        var expected = all.stream().filter(this::mustExist).toList();
        for (var server : servers) {
            var names = new HashSet<>(
                    JSON.readTree(send(request(server, "configmaps")).body()).findValuesAsText("name"));
            // A list comes from a cache, whereas a single read decrypts the stored value.
            for (var write : expected) {
                if (write.kind().equals("secrets") && read(server, write) == 200) {
                    names.add(write.name());
                }
            }
            assertThat(expected.stream().filter(write -> !names.contains(write.name())))
                    .as("missing or unreadable on %s after %s", server, after)
                    .isEmpty();
        }
        assertThat(notFound)
                .as("NotFound for an existing object, up to " + after)
                .isEmpty();
        System.out.printf(
                "%s after %s: %d writes, %d of them announced as lost; %d reads; %d requests without a response%n",
                Instant.now(), after, all.size(), all.size() - expected.size(), reads.get(), unanswered.get());
    }

    private static HttpRequest.Builder request(String server, String suffix) {
        return HttpRequest.newBuilder(URI.create("https://" + server + ":6443" + PATH + suffix))
                .timeout(Duration.ofSeconds(10));
    }

    private HttpResponse<String> send(HttpRequest.Builder request) throws IOException, InterruptedException {
        return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    @Override
    public void close() {
        clock.shutdownNow();
    }
}
