package dev.kubeone.activities.kubernetes.workloads;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.activities.kubernetes.LoopbackApiServer;
import dev.kubeone.steps.kubernetes.pods.Readiness;
import dev.kubeone.steps.kubernetes.pods.Workloads.Outage;
import dev.kubeone.testing.NeedsLab;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Workloads in a real API server. The test writes the status that controllers and kubelets would. */
@NeedsLab
class ReadinessReadingIT {
    private static final String READY = "{phase: Running, conditions: [{type: Ready, status: 'True'}]}";
    private static final String NO_IMAGE = "{phase: Pending,"
            + " conditions: [{type: Ready, status: 'False', lastTransitionTime: '2020-01-01T00:00:00Z'}],"
            + " containerStatuses: [{name: main, image: x, imageID: '', ready: false, restartCount: 0,"
            + " state: {waiting: {reason: ImagePullBackOff, message: no such image}}}]}";
    private static final String ONE_OF_TWO =
            "{observedGeneration: 1, desiredNumberScheduled: 2, currentNumberScheduled: 2,"
                    + " updatedNumberScheduled: 2, numberAvailable: 1, numberReady: 1, numberMisscheduled: 0}";

    @TempDir
    private static Path folder;

    private static LoopbackApiServer server;
    private static KubernetesClient client;

    @BeforeAll
    static void start() throws Exception {
        server = new LoopbackApiServer("v" + LoopbackApiServer.RELEASE, folder);
        client = server.client();
        node("up", "True");
        node("no-network", "False");
        node("silent", "Unknown");
    }

    @AfterAll
    static void stop() throws Exception {
        client.close();
        server.close();
    }

    @Test
    void aWorkloadThatNoControllerHasSeenIsNotReady() {
        workload("DaemonSet", "new", "{}");

        assertThat(read("DaemonSet/new").problem()).contains("has not processed DaemonSet new yet");
        assertThat(read("StatefulSet/none").problem()).isEqualTo("StatefulSet/none does not exist in default");
    }

    @Test
    void oldPodsThatStayAvailableDoNotHideAFailingUpdate() {
        workload(
                "Deployment",
                "web",
                "{observedGeneration: 1, replicas: 2, updatedReplicas: 1, readyReplicas: 1, availableReplicas: 1}");
        pod("web", "up", READY);
        pod("web", "no-network", NO_IMAGE);

        assertThat(read("Deployment/web").problem())
                .isEqualTo("0 of 1 pods of Deployment web are updated and available"
                        + " (pod web-no-network: ImagePullBackOff: no such image)");
        assertThat(new WorkloadReading(client).outage("Deployment default/web"))
                .isEqualTo(new Outage("web-no-network: ImagePullBackOff: no such image", List.of("no-network")));
    }

    @Test
    void aCompleteRolloutIsReady() {
        var status = "{observedGeneration: 1, replicas: 1, updatedReplicas: 1, readyReplicas: 1, availableReplicas: 1}";
        workload("Deployment", "done", status);
        workload("StatefulSet", "done", status);

        assertThat(read("Deployment/done")).isEqualTo(Readiness.READY);
        assertThat(read("StatefulSet/done")).isEqualTo(Readiness.READY);
    }

    @Test
    void aPodOnANodeThatIsNotReadyCountsUnlessItsKubeletIsSilent() {
        workload("DaemonSet", "agent", ONE_OF_TWO);
        pod("agent", "up", READY);
        pod("agent", "no-network", NO_IMAGE);
        workload("DaemonSet", "spared", ONE_OF_TWO);
        pod("spared", "up", READY);
        pod("spared", "silent", NO_IMAGE);

        assertThat(read("DaemonSet/agent").problem()).contains("1 of 2 pods", "agent-no-network: ImagePullBackOff");
        assertThat(read("DaemonSet/spared")).isEqualTo(Readiness.READY);
    }

    @Test
    void aReplicaOnASilentNodeIsNotAwaitedWhileAnotherServes() {
        var oneOfTwo =
                "{observedGeneration: 2, replicas: 2, updatedReplicas: 2, readyReplicas: 1, availableReplicas: 1}";
        for (var name : List.of("dns", "broken")) {
            workload("Deployment", name, oneOfTwo);
            client.apps()
                    .deployments()
                    .inNamespace("default")
                    .withName(name)
                    .edit(found ->
                            found.edit().editSpec().withReplicas(2).endSpec().build());
            pod(name, "up", READY);
        }
        pod("dns", "silent", NO_IMAGE);
        pod("broken", "no-network", NO_IMAGE);
        workload("Deployment", "alone", "{observedGeneration: 1, replicas: 1, updatedReplicas: 1}");
        pod("alone", "silent", NO_IMAGE);
        var workloads = new WorkloadReading(client);

        assertThat(read("Deployment/dns")).isEqualTo(Readiness.READY);
        assertThat(workloads.whyNotAvailable("default", "Deployment/dns")).isEmpty();
        for (var workload : List.of("Deployment/broken", "Deployment/alone")) {
            assertThat(read(workload).problem()).contains("are updated and available");
            assertThat(workloads.whyNotAvailable("default", workload)).isPresent();
        }
    }

    private static Readiness read(String workload) {
        return new ReadinessReading(client).of("default", workload);
    }

    private static void node(String name, String ready) {
        create("{apiVersion: v1, kind: Node, metadata: {name: %s}, status: {conditions: [{type: Ready, status: '%s'}]}}"
                .formatted(name, ready));
    }

    private static void workload(String kind, String name, String status) {
        create("""
                {apiVersion: apps/v1, kind: %s, metadata: {name: %2$s, namespace: default}, status: %3$s,
                 spec: {selector: {matchLabels: {app: %2$s}},
                   template: {metadata: {labels: {app: %2$s}}, spec: {containers: [{name: main, image: x}]}}}}
                """.formatted(kind, name, status));
    }

    private static void pod(String app, String node, String status) {
        create("""
                {apiVersion: v1, kind: Pod, metadata: {name: %1$s-%2$s, namespace: default, labels: {app: %1$s}},
                 spec: {nodeName: %2$s, containers: [{name: main, image: x}]}, status: %3$s}
                """.formatted(app, node, status));
    }

    private static void create(String yaml) {
        var object = Serialization.unmarshal("---\n" + yaml, HasMetadata.class);
        object.getMetadata()
                .setResourceVersion(
                        client.resource(object).create().getMetadata().getResourceVersion());
        client.resource(object).updateStatus();
    }
}
