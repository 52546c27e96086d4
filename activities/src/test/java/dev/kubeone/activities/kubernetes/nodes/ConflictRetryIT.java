package dev.kubeone.activities.kubernetes.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.activities.kubernetes.LoopbackApiServer;
import dev.kubeone.model.manifest.Taint;
import dev.kubeone.testing.NeedsLab;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Updates a newly registered node while controllers concurrently remove its taints. */
@NeedsLab
class ConflictRetryIT {
    private static final String NODE = "cp-1";
    private static final int CHANGES = 60;

    @TempDir
    private Path folder;

    @Test
    void labelsAreSetThoughTaintsComeAndGo() throws Exception {
        try (var server = new LoopbackApiServer("v" + LoopbackApiServer.RELEASE, folder);
                var client = server.client()) {
            client.resource(new NodeBuilder()
                            .withNewMetadata()
                            .withName(NODE)
                            .endMetadata()
                            .build())
                    .create();
            var ended = new AtomicBoolean();
            var written = new AtomicInteger();
            var controllers = CompletableFuture.runAsync(() -> {
                while (!ended.get()) {
                    taints(client, "{\"key\":\"not-ready\",\"effect\":\"NoSchedule\"},");
                    taints(client, "");
                    written.incrementAndGet();
                }
            });

            var metadata = new NodeMetadataEdit(client, NODE);
            for (var change = 0; change < CHANGES; change++) {
                metadata.set(
                        Map.of("change", "n" + change), Map.of(), List.of(new Taint("ours" + change, "", "NoExecute")));
            }
            ended.set(true);
            controllers.join();

            var node = client.nodes().withName(NODE).require();
            assertThat(node.getMetadata().getLabels()).containsEntry("change", "n" + (CHANGES - 1));
            assertThat(written.get()).as("writes beside ours").isPositive();
        }
    }

    /** Replaces the whole taint list, as a controller does. One taint is always included. */
    private static void taints(KubernetesClient client, String first) {
        client.nodes()
                .withName(NODE)
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        "{\"spec\":{\"taints\":[" + first + "{\"key\":\"theirs\",\"effect\":\"NoSchedule\"}]}}");
    }
}
