package dev.kubeone.lab;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.awaitility.Awaitility;

/**
 * Creates a ConfigMap every second through each API server, bypassing the load balancer, and records the acknowledged
 * ones. Each server must also find the newest one and a random one. A request may fail, but must not give a wrong result.
 */
final class WriteLedger implements AutoCloseable {
    private static final String PATH = "/api/v1/namespaces/default/configmaps";
    private static final ObjectMapper JSON = new ObjectMapper();

    /** Less than a restore adds to the revision, and more than a test writes. */
    private static final long BEFORE_BUMP = 500_000_000;

    private final List<String> servers;
    private final HttpClient http;
    private final ScheduledExecutorService clock;
    private final List<Future<?>> writers = new ArrayList<>();
    private final List<Write> acknowledged = new CopyOnWriteArrayList<>();
    private final List<Loss> announced = new CopyOnWriteArrayList<>();
    private final List<String> notFound = new CopyOnWriteArrayList<>();
    private final AtomicLong reads = new AtomicLong();
    private final AtomicLong unanswered = new AtomicLong();

    private record Write(String name, String server, long revision) {}

    private record Loss(long after, long before) {}

    WriteLedger(LabHosts hosts, List<String> servers) {
        this.servers = servers;
        http = HttpClient.newBuilder()
                .sslContext(ApiProbe.adminTls(hosts))
                .version(HttpClient.Version.HTTP_1_1)
                .build();
        clock = Executors.newScheduledThreadPool(servers.size());
        servers.forEach(
                server -> writers.add(clock.scheduleWithFixedDelay(() -> round(server), 0, 1, TimeUnit.SECONDS)));
    }

    /** Accepts the loss of the writes between a backup's revision and the next restore. */
    void announceRestoreOf(long revision) {
        announced.add(
                new Loss(revision, acknowledged.get(acknowledged.size() - 1).revision() + BEFORE_BUMP));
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
            var response = send(request(server, "")
                    .header("Content-Type", "application/json")
                    .POST(HttpRequest.BodyPublishers.ofString("{\"metadata\":{\"name\":\"" + name + "\"}}")));
            if (response.statusCode() == 201) {
                acknowledged.add(new Write(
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

    private void read(String server, Write write) throws IOException, InterruptedException {
        var status = send(request(server, "/" + write.name())).statusCode();
        reads.incrementAndGet();
        if (status == 404 && mustExist(write)) {
            notFound.add(Instant.now() + " " + server + " " + write);
        }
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
            var names =
                    Set.copyOf(JSON.readTree(send(request(server, "")).body()).findValuesAsText("name"));
            assertThat(expected.stream().filter(write -> !names.contains(write.name())))
                    .as("missing on %s after %s", server, after)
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
