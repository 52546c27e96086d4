package dev.kubeone.activities.kubernetes.pods;

import static dev.kubeone.activities.kubernetes.ReportedPods.yaml;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kubeone.activities.kubernetes.LoopbackApiServer;
import dev.kubeone.testing.NeedsLab;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.PodStatusBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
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
            createReadyNode(client, "late");
            var objects = new ProbeObjects(client, "kubeone-probe-1");
            var started = CompletableFuture.supplyAsync(
                    () -> objects.start(List.of("late", "gone"), "x", Duration.ofMillis(1), objects::delete));

            assertThatThrownBy(() -> started.get(8, TimeUnit.SECONDS)).isInstanceOf(TimeoutException.class);
            report(client, "late", "{phase: Running}");

            try (var probes = started.get(1, TimeUnit.MINUTES)) {
                assertThat(probes.running()).containsOnlyKeys("late");
                assertThat(probes.failed()).containsOnlyKeys("gone");
            }
        }
    }

    @Test
    void aPodWithoutAnErrorMayStartSlowly(@TempDir Path folder) throws Exception {
        try (var server = new LoopbackApiServer("v" + LoopbackApiServer.RELEASE, folder);
                var client = server.client()) {
            createReadyNode(client, "slow");
            createReadyNode(client, "broken");
            var objects = new ProbeObjects(client, "kubeone-probe-1");
            var started = CompletableFuture.supplyAsync(
                    () -> objects.start(List.of("slow", "broken"), "x", Duration.ofMillis(1), objects::delete));
            report(client, "slow", waiting("ContainerCreating"));
            report(client, "broken", waiting("ErrImagePull"));

            assertThatThrownBy(() -> started.get(8, TimeUnit.SECONDS)).isInstanceOf(TimeoutException.class);
            report(client, "slow", "{phase: Running}");

            try (var probes = started.get(1, TimeUnit.MINUTES)) {
                assertThat(probes.running()).containsOnlyKeys("slow");
                assertThat(probes.failed()).containsExactly(Map.entry("broken", "the pod is Pending (ErrImagePull)"));
            }
        }
    }

    /** The status of a pod that has long been unready. */
    private static String waiting(String reason) {
        return """
                {phase: Pending, startTime: '2020-01-01T00:00:00Z',
                 conditions: [{type: Ready, status: 'False', lastTransitionTime: '2020-01-01T00:00:00Z'}],
                 containerStatuses: [{name: probe, image: x, imageID: '', ready: false, restartCount: 0,
                   state: {waiting: {reason: %s}}}]}""".formatted(reason);
    }

    private static void createReadyNode(KubernetesClient client, String name) {
        var node = "{metadata: {name: " + name + "}, status: {conditions: [{type: Ready, status: 'True'}]}}";
        client.resource(yaml(node, Node.class)).create();
    }

    private static void report(KubernetesClient client, String node, String status) throws Exception {
        var pod = client.pods()
                .inNamespace("kube-system")
                .withField("spec.nodeName", node)
                .informOnCondition(all -> !all.isEmpty())
                .get(1, TimeUnit.MINUTES)
                .get(0);
        pod.setStatus(yaml(status, PodStatus.class));
        client.resource(pod).updateStatus();
    }
}
