package dev.kubeone.activities.kubernetes.machines;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.activities.kubernetes.LoopbackApiServer;
import dev.kubeone.activities.kubernetes.api.ApiCalls;
import dev.kubeone.activities.kubernetes.api.ApiConnection;
import dev.kubeone.activities.kubernetes.objects.Fabric8Objects;
import dev.kubeone.activities.kubernetes.objects.ObjectApply;
import dev.kubeone.catalog.components.ComponentCatalog;
import dev.kubeone.catalog.objects.KubeObject;
import dev.kubeone.catalog.objects.Manifests;
import dev.kubeone.steps.kubernetes.machines.MachineDeployment;
import dev.kubeone.steps.machines.Hints;
import dev.kubeone.steps.machines.MachineRollout;
import dev.kubeone.steps.machines.StuckMachines;
import dev.kubeone.testing.NeedsLab;
import io.fabric8.kubernetes.api.model.EventBuilder;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests MachineDeployments against a real API server with the machine-controller CRDs. The test simulates the
 * controller.
 */
@NeedsLab
class Fabric8MachinesIT {
    @TempDir
    private static Path folder;

    private static LoopbackApiServer server;
    private static KubernetesClient client;
    private static Fabric8Machines machines;

    @BeforeAll
    static void start() throws Exception {
        server = new LoopbackApiServer("v" + LoopbackApiServer.RELEASE, folder);
        client = server.client();
        machines = new Fabric8Machines(new ApiCalls(new ApiConnection(client, null)));
    }

    @AfterAll
    static void stop() throws Exception {
        client.close();
        server.close();
    }

    @Test
    void aRolloutIsFollowedFromTheFirstApplyToTheLastNode() {
        assertThat(machines.deployments()).as("the kind is not known yet").isEmpty();
        var definitions = ComponentCatalog.bundled()
                .find("machine-controller")
                .orElseThrow()
                .manifests()
                .get("definitions.yaml");
        new Fabric8Objects(new ApiCalls(new ApiConnection(client, null))).apply(Manifests.parse(definitions));

        assertThat(machines.apply(deployment(1, "1.34.4"))).isTrue();
        assertThat(machines.apply(deployment(1, "1.34.4"))).isFalse();
        assertThat(left()).endsWith("waiting for machine-controller to observe the change");

        status("{observedGeneration: 1, replicas: 1, updatedReplicas: 1}");
        machine("{}");
        event("cloud config \"bootstrap\" is not ready yet");
        assertThat(left()).endsWith("the provider has not created its instance");
        event("failed to create server, due to server limit exceeded");
        assertThat(left())
                .endsWith("waiting for machine pool-a-1: failed to create server, due to server limit exceeded");

        machine("{errorReason: InsufficientResources, errorMessage: quota exceeded}");
        assertThat(left()).endsWith("waiting for machine pool-a-1: InsufficientResources: quota exceeded");
        var later = Instant.now().plus(Duration.ofMinutes(1));
        assertThat(new StuckMachines(pool(), Hints.NONE, Instant.now(), later).find())
                .isPresent();

        node("node-1");
        machine("{addresses: [{type: InternalIP, address: 192.0.2.7}], nodeRef: {name: node-1}}");
        status("{observedGeneration: 1, replicas: 1, updatedReplicas: 1, availableReplicas: 1}");
        assertThat(left()).isEqualTo("nothing");

        assertThat(machines.differences(deployment(1, "1.35.0")))
                .singleElement()
                .satisfies(difference -> assertThat(difference.sentence())
                        .endsWith("spec.template.spec.versions.kubelet is 1.34.4, not 1.35.0"));

        assertThat(machines.setKubelet("pool-a", "1.35.0")).isTrue();
        assertThat(machines.differences(deployment(1, "1.35.0"))).isEmpty();
        assertThat(machines.setKubelet("pool-z", "1.35.0")).isFalse();
        assertThat(machines.apply(deployment(1, "1.35.1")))
                .as("the manifest takes the field back")
                .isTrue();
        assertThat(pool().wanted().kubelet()).isEqualTo("1.35.1");

        machines.replaceAll("pool-a", "run-1");
        var started = generation();
        assertThat(machines.replaceAll("pool-a", "run-1")).isTrue();
        assertThat(generation()).as("a retry starts no second rollout").isEqualTo(started);
        machines.replaceAll("pool-a", "run-2");
        assertThat(generation()).isEqualTo(started + 1);
        assertThat(machines.delete("pool-a", true)).isTrue();
    }

    private static long generation() {
        return MachineApi.find(client, "pool-a")
                .orElseThrow()
                .deployment()
                .get()
                .getMetadata()
                .getGeneration();
    }

    private static MachineDeployment pool() {
        return machines.deployments().get(0);
    }

    private static String left() {
        return new MachineRollout(pool(), Hints.NONE).unfinished().orElse("nothing");
    }

    private static KubeObject deployment(int replicas, String kubelet) {
        return Manifests.parse("""
                        apiVersion: cluster.k8s.io/v1alpha1
                        kind: MachineDeployment
                        metadata: {name: pool-a, namespace: kube-system, labels: {app.kubernetes.io/managed-by: kubeone}}
                        spec:
                          replicas: REPLICAS
                          selector: {matchLabels: {workerset: pool-a}}
                          template:
                            metadata: {labels: {workerset: pool-a}}
                            spec: {versions: {kubelet: KUBELET}}
                        """.replace("REPLICAS", "" + replicas).replace("KUBELET", kubelet))
                .get(0);
    }

    private static void status(String status) {
        client.genericKubernetesResources(MachineApi.MACHINE_CONTROLLER.deployments())
                .inNamespace("kube-system")
                .withName("pool-a")
                .subresource("status")
                .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"status\": " + json(status) + "}");
    }

    private static void machine(String status) {
        new ObjectApply(client)
                .all(Fabric8Objects.typed(
                        client,
                        Manifests.parse(
                                "{apiVersion: cluster.k8s.io/v1alpha1, kind: Machine, metadata: {name: pool-a-1,"
                                        + " namespace: kube-system, labels: {workerset: pool-a}}, spec: {versions: {kubelet:"
                                        + " 1.34.4}}, status: " + status + "}")));
    }

    /** Creates the event that machine-controller emits while it retries. */
    private static void event(String message) {
        client.resource(new EventBuilder()
                        .withNewMetadata()
                        .withName("pool-a-1")
                        .withNamespace("kube-system")
                        .endMetadata()
                        .withType("Warning")
                        .withReason("ReconcilingError")
                        .withMessage(message)
                        .withLastTimestamp(
                                Instant.now().truncatedTo(ChronoUnit.SECONDS).toString())
                        .withNewInvolvedObject()
                        .withKind("Machine")
                        .withName("pool-a-1")
                        .withNamespace("kube-system")
                        .endInvolvedObject()
                        .build())
                .createOr(existing -> existing.update());
    }

    private static String json(String yaml) {
        return Manifests.parse("{apiVersion: v1, kind: X, metadata: {name: x}, status: " + yaml + "}")
                .get(0)
                .tree()
                .path("status")
                .toString();
    }

    private static void node(String name) {
        var node =
                new NodeBuilder().withNewMetadata().withName(name).endMetadata().build();
        client.resource(node).create();
        var ready = "{\"status\": {\"nodeInfo\": {\"kubeletVersion\": \"v1.34.4\", \"architecture\": \"\", \"bootID\":"
                + " \"\", \"containerRuntimeVersion\": \"\", \"kernelVersion\": \"\", \"kubeProxyVersion\": \"\","
                + " \"machineID\": \"\", \"operatingSystem\": \"\", \"osImage\": \"\", \"systemUUID\": \"\"},"
                + " \"conditions\": [{\"type\": \"Ready\", \"status\": \"True\", \"lastTransitionTime\":"
                + " \"2026-01-01T00:00:00Z\", \"lastHeartbeatTime\": \"2026-01-01T00:00:00Z\"}]}}";
        client.nodes().withName(name).subresource("status").patch(PatchContext.of(PatchType.JSON_MERGE), ready);
    }
}
