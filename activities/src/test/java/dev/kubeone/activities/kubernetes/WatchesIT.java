package dev.kubeone.activities.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.activities.kubernetes.api.ApiConnection;
import dev.kubeone.hosts.Secret;
import dev.kubeone.model.facts.ApiFacts.NodeFacts;
import dev.kubeone.steps.kubernetes.ClusterApi;
import dev.kubeone.testing.NeedsLab;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the waits of a batch against a real API server, with the client that a worker uses. */
@NeedsLab
class WatchesIT {
    private static final Duration LONG = Duration.ofHours(1);
    private static final String CONTAINERS = "containers: [{name: a, image: a}]";

    private static LoopbackApiServer server;
    private static KubernetesClient client;
    private static ClusterApi api;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        server = new LoopbackApiServer("v" + LoopbackApiServer.RELEASE, folder);
        try (var direct = server.client()) {
            client = TunnelledApis.client(
                    new Secret(server.kubeconfig()), direct.getMasterUrl().getPort());
        }
        api = new Fabric8ClusterApi(new ApiConnection(client, null));
    }

    @AfterAll
    static void stop() {
        client.close();
        server.close();
    }

    @Test
    void aNodeIsWatchedUntilTheLimitOrItsNewVersion() {
        var node = create("{apiVersion: v1, kind: Node, metadata: {name: w-1}}");
        Predicate<NodeFacts> upgraded = found -> found.kubeletVersion().equals("1.34.3");

        assertThat(api.nodes().watch("absent", upgraded, LONG)).isEmpty();
        assertThat(api.nodes().watch("w-1", upgraded, Duration.ofSeconds(1)))
                .map(NodeFacts::kubeletVersion)
                .contains("");
        endsWith(
                "nodes",
                () -> assertThat(api.nodes().watch("w-1", upgraded, LONG)).get().matches(upgraded),
                () -> setStatus(node, "{'nodeInfo': {'kubeletVersion': 'v1.34.3'}}"));
    }

    @Test
    void aTerminatingPodIsWatchedUntilItIsGone() {
        var yaml = "{apiVersion: v1, kind: Pod, metadata: {name: db-0, namespace: kube-system}, spec: {nodeName: w-2, "
                + CONTAINERS + "}}";
        create(yaml).delete();
        var pod = api.drains().podsOn("w-2").get(0);

        endsWith("pods", () -> api.drains().watch(pod, LONG), () -> api.drains().delete(pod, true));
        create(yaml);
        assertThat(CompletableFuture.runAsync(() -> api.drains().watch(pod, LONG)))
                .as("its successor is not awaited")
                .succeedsWithin(Duration.ofMinutes(1));
    }

    @ParameterizedTest
    @CsvSource({"Deployment, deployments", "StatefulSet, statefulsets"})
    void aWorkloadIsWatchedUntilItIsAvailable(String kind, String resource) {
        var object = create("{apiVersion: apps/v1, kind: " + kind + ", metadata: {name: web, namespace: kube-system},"
                + " spec: {selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {" + CONTAINERS
                + "}}}}");
        var workload = api.workloads().all().stream()
                .filter(each -> each.key().startsWith(kind))
                .findFirst()
                .orElseThrow();

        endsWith(
                resource,
                () -> api.workloads().watch(workload, LONG),
                () -> setStatus(object, "{'replicas': 1, 'readyReplicas': 1, 'availableReplicas': 1}"));
    }

    private static Resource<HasMetadata> create(String yaml) {
        return client.resource(client.resource("---\n" + yaml).create());
    }

    private static void setStatus(Resource<HasMetadata> object, String status) {
        object.subresource("status")
                .patch(PatchContext.of(PatchType.JSON_MERGE), ("{'status': " + status + "}").replace('\'', '"'));
    }

    /** The wait opens one watch, ends with the change, and closes the watch. */
    private static void endsWith(String resource, Runnable wait, Runnable change) {
        awaitWatches(resource, 0);
        var waiting = CompletableFuture.runAsync(wait);
        awaitWatches(resource, 1);
        assertThat(waiting).isNotDone();
        change.run();
        assertThat(waiting).succeedsWithin(Duration.ofMinutes(1));
        awaitWatches(resource, 0);
    }

    private static void awaitWatches(String resource, int count) {
        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(client.raw("/metrics")
                                .lines()
                                .filter(line -> line.startsWith("apiserver_longrunning_requests"))
                                .filter(line -> line.contains("resource=\"" + resource + "\",scope=\"resource\""))
                                .mapToInt(line -> Integer.parseInt(line.substring(line.lastIndexOf(' ') + 1)))
                                .sum())
                        .isEqualTo(count));
    }
}
