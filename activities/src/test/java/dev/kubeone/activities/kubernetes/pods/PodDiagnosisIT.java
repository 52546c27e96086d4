package dev.kubeone.activities.kubernetes.pods;

import static dev.kubeone.activities.kubernetes.ReportedPods.ENDED;
import static dev.kubeone.activities.kubernetes.ReportedPods.yaml;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.activities.kubernetes.LoopbackApiServer;
import dev.kubeone.activities.kubernetes.ReportedPods;
import dev.kubeone.testing.NeedsLab;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LabelSelectorBuilder;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the diagnosis of unhealthy pods against a real API server, with simulated reports of schedulers and kubelets. */
@NeedsLab
class PodDiagnosisIT {
    @TempDir
    private static Path folder;

    private static LoopbackApiServer server;
    private static KubernetesClient client;

    @BeforeAll
    static void start() throws Exception {
        server = new LoopbackApiServer("v" + LoopbackApiServer.RELEASE, folder);
        client = server.client();
    }

    @AfterAll
    static void stop() throws Exception {
        client.close();
        server.close();
    }

    @Test
    void aPodThatFitsOnNoNodeSaysWhy() {
        ReportedPods.create(
                client,
                "big",
                "",
                "{conditions: [{type: PodScheduled, status: 'False', message: '0/3 nodes are available: 3 Insufficient memory.'}]}");

        assertThat(trouble("big")).contains("big: 0/3 nodes are available: 3 Insufficient memory.");
    }

    @Test
    void theTaintsThatTheSchedulerOmitsAreNamed() {
        var node = client.resource(yaml(
                "{metadata: {name: full}, spec: {taints: [{key: node.kubernetes.io/disk-pressure, effect: NoSchedule}]}}",
                Node.class));
        node.create();
        ReportedPods.create(
                client,
                "repelled",
                "",
                "{conditions: [{type: PodScheduled, status: 'False', message: '1 node(s) had untolerated taint(s).'}]}");

        var trouble = trouble("repelled");
        node.delete();

        assertThat(trouble).get().asString().contains("node.kubernetes.io/disk-pressure");
    }

    @Test
    void anImageThatCannotBePulledIsNamed() {
        ReportedPods.create(
                client,
                "typo",
                "",
                "{containerStatuses: [{name: main, image: x, imageID: '', ready: false, restartCount: 0,"
                        + " state: {waiting: {reason: ImagePullBackOff, message: 'Back-off pulling image \"x:v0\"'}}}]}");

        assertThat(trouble("typo")).contains("typo: ImagePullBackOff: Back-off pulling image \"x:v0\"");
    }

    @Test
    void whereTheLogIsNotToBeHadItIsSaidWhereToLook() {
        ReportedPods.create(client, "crash", "", ENDED);

        assertThat(trouble("crash"))
                .contains("crash has exited 3 times, with exit code 1;"
                        + " see kubectl -n default logs crash -c main --previous");
    }

    @Test
    void aContainerThatGetsSecretsIsNotQuoted() {
        var plain = ReportedPods.create(client, "plain", "", ENDED);
        var told = ReportedPods.create(
                client, "told", ", env: [{name: A, valueFrom: {secretKeyRef: {name: s, key: k}}}]", ENDED);

        assertThat(PodDiagnosis.knowsSecrets(plain, "main")).isFalse();
        assertThat(PodDiagnosis.knowsSecrets(told, "main")).isTrue();
    }

    @Test
    void aPodThatOnlyStartsHasNoTroubleUntilSomebodyWarns() {
        var pod = ReportedPods.create(
                client,
                "new",
                "",
                "{containerStatuses: [{name: main, image: x, imageID: '', ready: false, restartCount: 0,"
                        + " state: {waiting: {reason: ContainerCreating}}}]}");
        assertThat(trouble("new")).isEmpty();

        warn(pod, "FailedCreatePodSandBox", "cni0 already has an IP address");

        assertThat(trouble("new")).contains("new: FailedCreatePodSandBox: cni0 already has an IP address");
        assertThat(new PodDiagnosis(client, Duration.ofMinutes(1)).of("default", selector("new")))
                .as("a young pod")
                .isEmpty();
    }

    @Test
    void aNodeOnWhichNoPodStartsIsReportedAndNothingIsLeft() {
        var objects = new ProbeObjects(client, "kubeone-probe-1");
        try (var probes = objects.start(List.of("w-7"), "x", Duration.ofMillis(200), objects::delete)) {
            assertThat(probes.failed()).containsExactly(Map.entry("w-7", "the kubelet has not reported its status"));
        }
        assertThat(client.pods().inNamespace("kube-system").list().getItems()).isEmpty();
    }

    @Test
    void whereANodeHasNoPodNetworkItsOwnPodIsAskedWhy() {
        var probe = ReportedPods.create(client, "waits", "", "w-8", "{phase: Pending}");
        warn(probe, "NetworkNotReady", "cni plugin not initialized");
        assertThat(new ProbePods(client).state(probe)).isEqualTo("the pod is Pending (cni plugin not initialized)");

        var network = client.resource(yaml(
                        "{apiVersion: v1, kind: Pod, metadata: {name: flannel, namespace: default},"
                                + " spec: {nodeName: w-8, hostNetwork: true, containers: [{name: main, image: x}]}}",
                        Pod.class))
                .create();
        network.setStatus(yaml(
                "{conditions: [{type: Ready, status: 'False', lastTransitionTime: '2020-01-01T00:00:00Z'}]}",
                PodStatus.class));
        warn(client.resource(network).updateStatus(), "FailedCreatePodSandBox", "no resolv.conf");

        assertThat(new ProbePods(client).state(probe))
                .isEqualTo(
                        "the pod is Pending (no pod network yet; flannel on w-8: FailedCreatePodSandBox: no resolv.conf)");
    }

    private static void warn(Pod pod, String reason, String message) {
        var name = pod.getMetadata().getName();
        client.resource(yaml(
                        "{apiVersion: v1, kind: Event, metadata: {name: " + name
                                + ", namespace: default}, type: Warning, reason: " + reason + ", message: '" + message
                                + "', involvedObject: {kind: Pod, namespace: default, name: " + name + ", uid: "
                                + pod.getMetadata().getUid() + "}}",
                        Event.class))
                .create();
    }

    private static Optional<String> trouble(String name) {
        // API server timestamps have a resolution of one second.
        return new PodDiagnosis(client, Duration.ofSeconds(-1)).of("default", selector(name));
    }

    private static LabelSelector selector(String name) {
        return new LabelSelectorBuilder().addToMatchLabels("app", name).build();
    }
}
