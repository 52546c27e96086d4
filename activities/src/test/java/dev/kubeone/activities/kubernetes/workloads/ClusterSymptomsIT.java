package dev.kubeone.activities.kubernetes.workloads;

import static dev.kubeone.activities.kubernetes.ReportedPods.ENDED;
import static dev.kubeone.activities.kubernetes.ReportedPods.yaml;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.activities.kubernetes.LoopbackApiServer;
import dev.kubeone.activities.kubernetes.ReportedPods;
import dev.kubeone.activities.kubernetes.nodes.StaleLeases;
import dev.kubeone.model.facts.Symptom;
import dev.kubeone.testing.NeedsLab;
import io.fabric8.kubernetes.api.model.APIService;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingWebhookConfiguration;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the diagnosis of leases, nodes, webhooks and stuck objects against a real API server, with simulated reports. */
@NeedsLab
class ClusterSymptomsIT {
    private static final int LEASE_SECONDS = 15;

    @TempDir
    private Path directory;

    private LoopbackApiServer server;
    private KubernetesClient client;

    @BeforeEach
    void start() throws Exception {
        server = new LoopbackApiServer("v" + LoopbackApiServer.RELEASE, directory);
        client = server.client();
    }

    @AfterEach
    void stop() throws Exception {
        client.close();
        server.close();
    }

    @Test
    void reportsASchedulerThatDoesNotRenewItsLease() {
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
        var symptoms = new ControlPlaneSymptoms(client);
        assertThat(symptoms.secondsToWatch("kube-controller-manager"))
                .as("without a new candidate")
                .isLessThan(LEASE_SECONDS);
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

        assertThat(symptoms.secondsToWatch("kube-controller-manager")).isGreaterThan(LEASE_SECONDS);

        // The new leader's clock is behind, so its Lease stays stale and only the watch shows that it is renewed.
        var found = CompletableFuture.supplyAsync(symptoms::all);
        Awaitility.await().until(() -> {
            lease.edit(held -> held.edit()
                    .editSpec()
                    .withRenewTime(held.getSpec().getRenewTime().plusSeconds(2))
                    .endSpec()
                    .build());
            return found.isDone();
        });
        assertThat(found.join()).noneMatch(symptom -> symptom.what().startsWith("kube-controller-manager"));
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
    void onlyUnreadyPodsOfWorkloadsOnReportingNodesAreWorthWaitingFor() {
        client.resource(yaml("{metadata: {name: recovering}}", Namespace.class)).create();
        var node = client.resource(
                yaml("{metadata: {name: down}, status: {conditions: [{type: Ready, status: Unknown}]}}", Node.class));
        node.create();
        ownedPod("crashing", "DaemonSet", "up", ENDED);
        ownedPod("starting", "ReplicaSet", "up", "{phase: Running}");
        ownedPod("ready", "ReplicaSet", "up", "{conditions: [{type: Ready, status: 'True'}]}");
        ownedPod("evicted", "ReplicaSet", "up", "{phase: Failed}");
        ownedPod("batch", "Job", "up", "{phase: Running}");
        ownedPod("stranded", "DaemonSet", "down", "{phase: Running}");

        var unready = new ReadinessReading(client).unreadyPods("recovering").toList();

        assertThat(unready)
                .containsExactly(
                        "pod recovering/crashing on up is not ready", "pod recovering/starting on up is not ready");
    }

    private void ownedPod(String name, String owner, String node, String status) {
        var pod = client.resource(yaml(
                        "{metadata: {name: " + name
                                + ", namespace: recovering, ownerReferences: [{apiVersion: apps/v1, kind: "
                                + owner + ", name: own, uid: own-1}]}, spec: {nodeName: " + node
                                + ", containers: [{name: main, image: x}]}}",
                        Pod.class))
                .create();
        pod.setStatus(yaml(status, PodStatus.class));
        client.resource(pod).updateStatus();
    }

    @Test
    void reportsAnUnavailableApiService() {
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
        assertThat(new StuckObjects(client).apisThatMayReturn())
                .as("one without a Service")
                .isEmpty();

        var service = client.resource(yaml(
                "{apiVersion: v1, kind: Service, metadata: {name: gone, namespace: default},"
                        + " spec: {ports: [{name: https, port: 443}]}}",
                Service.class));
        service.create();
        Awaitility.await()
                .untilAsserted(() -> assertThat(new StuckObjects(client).apisThatMayReturn())
                        .singleElement()
                        .asString()
                        .startsWith("APIService v1.gone.example.com is unavailable ("));
    }

    @Test
    void reportsAWebhookThatChecksItsOwnPodsOnOneNode() {
        ReportedPods.create(client, "hook", "", "{}");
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
    }

    private void webhook(String name, String pods) {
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
    void reportsANamespaceThatIsStuckTerminating() {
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
        List.of("lives", "newest").forEach(this::replica);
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

    private void replica(String node) {
        client.resource(yaml(
                        "{apiVersion: v1, kind: Pod, metadata: {name: replica-" + node + ", namespace: default,"
                                + " ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web, uid: web-1,"
                                + " controller: true}]}, spec: {nodeName: " + node
                                + ", containers: [{name: main, image: x}]}}",
                        Pod.class))
                .create();
    }

    private void node(String name, String spec, Instant renewed) {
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
}
