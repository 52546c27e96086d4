package dev.kubeone.activities.kubernetes.pods;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kubeone.activities.kubernetes.LoopbackApiServer;
import dev.kubeone.testing.NeedsLab;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.PodStatusBuilder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests probe pods against a real API server. The test simulates the kubelet. */
@NeedsLab
class ProbePodsIT {
    @Test
    void anEvictedPodIsReportedAndReplaced(@TempDir Path folder) throws Exception {
        try (var server = new LoopbackApiServer("v" + LoopbackApiServer.RELEASE, folder);
                var client = server.client()) {
            var probes = new ProbePods(client);
            var first = probes.start("node-1", "registry.k8s.io/pause:3.10.1");
            assertThat(probes.start("node-1", "registry.k8s.io/pause:3.10.1"))
                    .as("one that has not ended is kept")
                    .isEqualTo(first);

            var pod = client.pods()
                    .inNamespace("kube-system")
                    .withName("kubeone-probe-node-1")
                    .require();
            pod.setStatus(new PodStatusBuilder()
                    .withPhase("Failed")
                    .withReason("Evicted")
                    .withMessage("The node had condition: [DiskPressure].")
                    .build());
            client.resource(pod).updateStatus();

            assertThat(probes.whyNotRunning("node-1"))
                    .contains("the pod is Failed (Evicted: The node had condition: [DiskPressure].)");
            assertThat(probes.start("node-1", "registry.k8s.io/pause:3.10.1")).isNotEqualTo(first);
        }
    }

    @Test
    void aReadyNodeMaySeeItsPodLate(@TempDir Path folder) throws Exception {
        try (var server = new LoopbackApiServer("v" + LoopbackApiServer.RELEASE, folder);
                var client = server.client()) {
            client.resource(new NodeBuilder()
                            .withNewMetadata()
                            .withName("late")
                            .endMetadata()
                            .withNewStatus()
                            .addNewCondition()
                            .withType("Ready")
                            .withStatus("True")
                            .endCondition()
                            .endStatus()
                            .build())
                    .create();
            var objects = new ProbeObjects(client, "kubeone-probe-1");
            var pods = client.pods().inNamespace("kube-system").withField("spec.nodeName", "late");
            var started = CompletableFuture.supplyAsync(
                    () -> objects.start(List.of("late", "gone"), "x", Duration.ofMillis(1), objects::delete));

            assertThatThrownBy(() -> started.get(8, TimeUnit.SECONDS)).isInstanceOf(TimeoutException.class);
            var pod = pods.informOnCondition(all -> !all.isEmpty())
                    .get(1, TimeUnit.MINUTES)
                    .get(0);
            pod.getStatus().setPhase("Running");
            client.resource(pod).updateStatus();

            try (var probes = started.get(1, TimeUnit.MINUTES)) {
                assertThat(probes.running()).containsOnlyKeys("late");
                assertThat(probes.failed()).containsOnlyKeys("gone");
            }
        }
    }
}
