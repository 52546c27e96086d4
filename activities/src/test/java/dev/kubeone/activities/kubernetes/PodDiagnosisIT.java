package dev.kubeone.activities.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.facts.Symptom;
import dev.kubeone.testing.NeedsLab;
import io.fabric8.kubernetes.api.model.APIService;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LabelSelectorBuilder;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingWebhookConfiguration;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the diagnosis of unhealthy pods and other objects against a real API server. The test simulates the reports of
 * schedulers, kubelets and controllers.
 */
@NeedsLab
class PodDiagnosisIT {
    private static final String ENDED =
            "{containerStatuses: [{name: main, image: x, imageID: x, ready: false, restartCount: 3,"
                    + " state: {waiting: {reason: CrashLoopBackOff, message: back-off}},"
                    + " lastState: {terminated: {exitCode: 1, reason: Error}}}]}";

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
        pod(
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
        pod(
                "repelled",
                "",
                "{conditions: [{type: PodScheduled, status: 'False', message: '1 node(s) had untolerated taint(s).'}]}");

        var trouble = trouble("repelled");
        node.delete();

        assertThat(trouble).get().asString().contains("node.kubernetes.io/disk-pressure");
    }

    @Test
    void anImageThatCannotBePulledIsNamed() {
        pod(
                "typo",
                "",
                "{containerStatuses: [{name: main, image: x, imageID: '', ready: false, restartCount: 0,"
                        + " state: {waiting: {reason: ImagePullBackOff, message: 'Back-off pulling image \"x:v0\"'}}}]}");

        assertThat(trouble("typo")).contains("typo: ImagePullBackOff: Back-off pulling image \"x:v0\"");
    }

    @Test
    void whereTheLogIsNotToBeHadItIsSaidWhereToLook() {
        pod("crash", "", ENDED);

        assertThat(trouble("crash"))
                .contains("crash has exited 3 times, with exit code 1;"
                        + " see kubectl -n default logs crash -c main --previous");
    }

    @Test
    void aContainerThatGetsSecretsIsNotQuoted() {
        var plain = pod("plain", "", ENDED);
        var told = pod("told", ", env: [{name: A, valueFrom: {secretKeyRef: {name: s, key: k}}}]", ENDED);

        assertThat(PodDiagnosis.knowsSecrets(plain, "main")).isFalse();
        assertThat(PodDiagnosis.knowsSecrets(told, "main")).isTrue();
    }

    @Test
    void aPodThatOnlyStartsHasNoTroubleUntilSomebodyWarns() {
        var pod = pod(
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
    void aNodeOnWhichNoPodStartsIsToldAndNothingIsLeft() {
        var objects = new ProbeObjects(client, "kubeone-probe-1");
        try (var probes = objects.start(List.of("w-7"), "x", Duration.ofMillis(200), objects::delete)) {
            assertThat(probes.failed()).containsExactly(Map.entry("w-7", "the kubelet has not reported its status"));
        }
        assertThat(client.pods().inNamespace("kube-system").list().getItems()).isEmpty();
    }

    @Test
    void whereANodeHasNoPodNetworkItsOwnPodIsAskedWhy() {
        var probe = pod("waits", "", "w-8", "{phase: Pending}");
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

    @Test
    void aSchedulerThatRenewsNoLeaseIsTold() {
        assertThat(new ControlPlaneSymptoms(client).all()).isEmpty();
        client.resource(yaml(
                        "{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: kube-scheduler, namespace: kube-system},"
                                + " spec: {holderIdentity: cp-1, renewTime: '2020-01-01T00:00:00.000000Z'}}",
                        Lease.class))
                .create();

        assertThat(new ControlPlaneSymptoms(client).all())
                .extracting(Symptom::what)
                .containsExactly("kube-scheduler has no leader, so new pods stay Pending");
    }

    @Test
    void aControllerManagerThatHasJustRestartedGetsTimeToAcquireItsLease() {
        var lease = client.resource(yaml(
                "{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: kube-controller-manager, namespace: kube-system},"
                        + " spec: {holderIdentity: cp-1, renewTime: '2020-01-01T00:00:00.000000Z'}}",
                Lease.class));
        lease.create();
        var pod = client.resource(yaml(
                        "{metadata: {name: restarted, namespace: kube-system, labels: {component: kube-controller-manager}},"
                                + " spec: {containers: [{name: main, image: x}]}}",
                        Pod.class))
                .create();
        pod.setStatus(yaml(
                "{containerStatuses: [{name: main, image: x, imageID: x, ready: true, restartCount: 1, state: {running: {startedAt: '"
                        + Instant.now() + "'}}}]}",
                PodStatus.class));
        client.resource(pod).updateStatus();
        var acquired = CompletableFuture.supplyAsync(
                () -> lease.edit(held -> held.edit()
                        .editSpec()
                        .withRenewTime(ZonedDateTime.now(ZoneOffset.UTC))
                        .endSpec()
                        .build()),
                CompletableFuture.delayedExecutor(9, TimeUnit.SECONDS));

        var symptoms = new ControlPlaneSymptoms(client).all();

        client.resource(acquired.join()).delete();
        assertThat(symptoms).noneMatch(symptom -> symptom.what().startsWith("kube-controller-manager"));
    }

    @Test
    void aCrashedControlPlanePodIsReportedUntilItsNodeIsRemoved() {
        var node = client.resource(yaml("{metadata: {name: leaving}}", Node.class));
        node.create();
        var pod = client.resource(yaml(
                        "{metadata: {name: etcd-leaving, namespace: kube-system, labels: {tier: control-plane}},"
                                + " spec: {nodeName: leaving, containers: [{name: main, image: x}]}}",
                        Pod.class))
                .create();
        pod.setStatus(yaml(
                "{conditions: [{type: Ready, status: 'False', lastTransitionTime: '2020-01-01T00:00:00Z'}], "
                        + ENDED.substring(1),
                PodStatus.class));
        client.resource(pod).updateStatus();

        var before = new ControlPlaneSymptoms(client).all();
        node.delete();

        assertThat(before).anyMatch(symptom -> symptom.what().contains("etcd-leaving has exited"));
        assertThat(new ControlPlaneSymptoms(client).all())
                .noneMatch(symptom -> symptom.what().contains("etcd-leaving"));
    }

    @Test
    void anApiThatNobodyServesIsTold() {
        client.resource(yaml(
                        "{apiVersion: apiregistration.k8s.io/v1, kind: APIService, metadata: {name: v1.gone.example.com},"
                                + " spec: {group: gone.example.com, version: v1, groupPriorityMinimum: 100,"
                                + " versionPriority: 100, insecureSkipTLSVerify: true,"
                                + " service: {namespace: default, name: gone}}}",
                        APIService.class))
                .create();

        Awaitility.await()
                .untilAsserted(() -> assertThat(new StuckObjects(client, Duration.ofMinutes(-1)).all())
                        .singleElement()
                        .asString()
                        .contains("APIService v1.gone.example.com is unavailable (")
                        .contains("kubectl delete apiservice v1.gone.example.com"));
        assertThat(new StuckObjects(client).all())
                .as("one that may still start")
                .isEmpty();
        client.apiServices().withName("v1.gone.example.com").delete();
    }

    @Test
    void aWebhookThatChecksItsOwnPodsOnOneNodeIsTold() {
        var hook = pod("hook", "", "{}");
        client.resource(yaml(
                        "{apiVersion: discovery.k8s.io/v1, kind: EndpointSlice, addressType: IPv4,"
                                + " metadata: {name: hook-1, namespace: default, labels: {kubernetes.io/service-name: hook}},"
                                + " endpoints: [{addresses: [192.0.2.9], nodeName: w-1, conditions: {ready: true},"
                                + " targetRef: {kind: Pod, namespace: default, name: hook}}]}",
                        EndpointSlice.class))
                .create();
        webhook("hook", "{app: hook}");
        webhook("others", "{app: others}");

        assertThat(new WebhookReading(client).onOneNode())
                .containsExactly(
                        "webhook hook.example.com of ValidatingWebhookConfiguration hook (service default/hook)"
                                + " on node w-1");

        client.admissionRegistration().v1().validatingWebhookConfigurations().delete();
        client.resource(hook).delete();
    }

    private static void webhook(String name, String pods) {
        client.resource(yaml(
                        "{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingWebhookConfiguration, metadata: {name: "
                                + name + "}, webhooks: [{name: " + name
                                + ".example.com, sideEffects: None, admissionReviewVersions: [v1],"
                                + " objectSelector: {matchLabels: " + pods + "},"
                                + " clientConfig: {service: {namespace: default, name: hook}},"
                                + " rules: [{apiGroups: [''], apiVersions: [v1], resources: [pods], operations: [CREATE]}]}]}",
                        ValidatingWebhookConfiguration.class))
                .create();
    }

    @Test
    void aNamespaceThatCannotGoIsTold() {
        var namespace = client.resource(
                        yaml("{apiVersion: v1, kind: Namespace, metadata: {name: stays}}", Namespace.class))
                .create();
        client.resource(namespace).delete();

        assertThat(new StuckObjects(client, Duration.ofMinutes(-1)).all())
                .singleElement()
                .extracting(Symptom::what)
                .asString()
                .startsWith("namespace stays has been terminating since ");
        assertThat(new StuckObjects(client).all())
                .as("one that is being emptied")
                .isEmpty();
    }

    @Test
    void aNodeWhoseKubeletIsSilentIsKnownBeforeKubernetesCallsItNotReady() throws SocketException {
        var now = Instant.now();
        node("lives", "", now.minusSeconds(5));
        node("newest", "", now);
        node("silent", "", now.minusSeconds(45));
        node("cordoned", "unschedulable: true", now.minusSeconds(45));
        node("dedicated", "taints: [{key: role, effect: NoSchedule}]", now.minusSeconds(45));
        node(
                "unreachable",
                "taints: [{key: node.kubernetes.io/unreachable, effect: NoSchedule}]",
                now.minusSeconds(90));
        node("long-gone", "", now.minusSeconds(900));

        assertThat(new StaleLeases(client, Duration.ofMinutes(7)).beside("lives"))
                .containsOnlyKeys("silent", "unreachable");

        var newest = client.nodes().withName("newest").get();
        newest.setStatus(yaml(
                "{addresses: [{type: InternalIP, address: " + addressOfThisMachine()
                        + "}], daemonEndpoints: {kubeletEndpoint: {Port: 1}}}",
                NodeStatus.class));
        client.resource(newest).updateStatus();
        List.of("lives", "newest").forEach(PodDiagnosisIT::replica);
        assertThat(new StaleLeases(client, Duration.ofMinutes(7)).beside("lives"))
                .as("a kubelet that has just died, beside another pod of its ReplicaSet")
                .containsKey("newest");
    }

    /** The API server does not connect to a kubelet on loopback. */
    private static String addressOfThisMachine() throws SocketException {
        return NetworkInterface.networkInterfaces()
                .flatMap(NetworkInterface::inetAddresses)
                .filter(address -> address instanceof Inet4Address && !address.isLoopbackAddress())
                .map(InetAddress::getHostAddress)
                .findFirst()
                .orElseThrow();
    }

    private static void replica(String node) {
        client.resource(yaml(
                        "{apiVersion: v1, kind: Pod, metadata: {name: replica-" + node + ", namespace: default,"
                                + " ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web, uid: web-1,"
                                + " controller: true}]}, spec: {nodeName: " + node
                                + ", containers: [{name: main, image: x}]}}",
                        Pod.class))
                .create();
    }

    private static void node(String name, String spec, Instant renewed) {
        client.resource(yaml(
                        "{apiVersion: v1, kind: Node, metadata: {name: " + name + "}, spec: {" + spec + "}}",
                        Node.class))
                .create();
        client.resource(yaml(
                        "{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: " + name
                                + ", namespace: kube-node-lease}, spec: {holderIdentity: " + name + ", renewTime: '"
                                + DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSSSSS'Z'")
                                        .format(renewed.atOffset(ZoneOffset.UTC))
                                + "'}}",
                        Lease.class))
                .create();
    }

    private static Optional<String> trouble(String name) {
        // API server timestamps have a resolution of one second.
        return new PodDiagnosis(client, Duration.ofSeconds(-1)).of("default", selector(name));
    }

    private static LabelSelector selector(String name) {
        return new LabelSelectorBuilder().addToMatchLabels("app", name).build();
    }

    private static Pod pod(String name, String more, String status) {
        return pod(name, more, "", status);
    }

    /** @param node the node that the pod is scheduled to, or "" */
    private static Pod pod(String name, String more, String node, String status) {
        var pod = client.resource(yaml(
                        "{apiVersion: v1, kind: Pod, metadata: {name: " + name + ", namespace: default, labels: {app: "
                                + name + "}}, spec: {nodeName: '" + node + "', containers: [{name: main, image: x"
                                + more + "}]}}",
                        Pod.class))
                .create();
        pod.setStatus(yaml(status, PodStatus.class));
        return client.resource(pod).updateStatus();
    }

    /** Adds a document marker, because the text would otherwise be parsed as JSON. */
    private static <T> T yaml(String text, Class<T> type) {
        return Serialization.unmarshal("---\n" + text, type);
    }
}
