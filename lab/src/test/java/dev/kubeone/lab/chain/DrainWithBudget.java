package dev.kubeone.lab.chain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kubeone.lab.StepRunner;
import dev.kubeone.steps.drain.DrainNode;
import dev.kubeone.steps.drain.UncordonNode;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;

/** A drain respects a budget that allows no disruption, a cordon of the user, and a dead node. */
final class DrainWithBudget extends Scenario {
    private static final String WORKLOAD = """
            {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {replicas: 2, selector: {matchLabels: {app: web}},
             template: {metadata: {labels: {app: web}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: pause, image: "registry.k8s.io/pause:3.10.1"}]}}}}
            ---
            {apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: web}, spec: {minAvailable: 2, selector: {matchLabels: {app: web}}}}
            """;

    private StepRunner steps;
    private String node;

    @Override
    void run() throws Exception {
        create(WORKLOAD);
        kubectl("rollout status deployment/web --timeout=90s");
        node = kubectl("get pods -l app=web -o jsonpath='{.items[0].spec.nodeName}'");
        try (var runner = new StepRunner(cluster.name(), cluster.manifest(), lab.folder())) {
            steps = runner;
            escalateUntilThereIsRoom();
            uncordonOnlyWhatWeCordoned();
            waitForADeadNode();
        }
        kubectl("delete deployment/web");
    }

    private void escalateUntilThereIsRoom() throws Exception {
        assertThatThrownBy(() -> drain(Map.of("WAIT_SECONDS", "4", "NOTIFY_SECONDS", "4", "RETRY_SECONDS", "4")))
                .hasMessageContainingAll(
                        "budget default/web (minAvailable 2) has blocked eviction of default/web-",
                        "of Deployment web since ");
        assertThat(String.join("\n", steps.said()))
                .containsSubsequence(
                        "then notifying the pod owners", "then retrying less often", "then waiting for a decision");
        assertThat(kubectl("get events --field-selector reason=BlocksDrain -o name"))
                .isNotBlank();

        var drain = drainUntil("then notifying the pod owners");
        kubectl("scale deployment/web --replicas=3");
        assertThat(drain.get(100, TimeUnit.SECONDS)).containsPattern("pods? evicted");
        assertThat(kubectl("get pods -o name --field-selector spec.nodeName=" + node))
                .doesNotContain("pod/web");
    }

    /** The pod's finalizer must not block the drain. */
    private void uncordonOnlyWhatWeCordoned() {
        assertThat(uncordon()).isTrue();
        kubectl("cordon " + node);
        kubectl(
                "run by-hand --image=registry.k8s.io/pause:3.10.1 --overrides='{\"metadata\": {\"finalizers\": [\"example.test/keep\"]}, \"spec\": {\"nodeName\": \""
                        + node + "\"}}'");
        assertThat(drain(Map.of("UNMANAGED", "evict")))
                .contains("was already cordoned", "removed with no controller to recreate them: default/by-hand");
        assertThat(uncordon()).isFalse();
        assertThat(kubectl("uncordon " + node)).doesNotContain("already");
        kubectl("patch pod by-hand -p '{\"metadata\": {\"finalizers\": null}}'");
    }

    /** The other replicas are on the dead node, so the one on this node must stay. */
    private void waitForADeadNode() throws Exception {
        kubectl("delete poddisruptionbudget/web");
        kubectl("scale deployment/web --replicas=4");
        kubectl("rollout status deployment/web --timeout=90s");
        var other = hosts.worker(node.equals(hosts.worker(1)) ? 2 : 1);
        availability.expectFailureOf(other);
        hosts.lab("poweroff", other);

        var drain = drainUntil("waiting for the other nodes to respond: " + other);

        assertThat(kubectl("get pods -o name --field-selector spec.nodeName=" + node))
                .contains("pod/web");
        assertThat(kubectl("get node " + node)).doesNotContain("SchedulingDisabled");
        hosts.lab("start", other);
        drain.get(100, TimeUnit.SECONDS);
        assertThat(uncordon()).isTrue();
        faults().awaitRecovery(controlPlane(1));
    }

    private CompletableFuture<String> drainUntil(String message) {
        steps.forget();
        var drain = CompletableFuture.supplyAsync(() -> drain(Map.of("OTHERS_SECONDS", "420")));
        // The API server may still use a dead connection.
        Awaitility.await()
                .atMost(Duration.ofSeconds(40))
                .untilAsserted(() -> assertThat(steps.said()).anyMatch(line -> line.contains(message)));
        return drain;
    }

    private String drain(Map<String, String> changes) {
        var inputs = new TreeMap<>(
                Map.of("NODE", node, "WAIT_SECONDS", "120", "NOTIFY_SECONDS", "60", "RETRY_SECONDS", "60"));
        inputs.putAll(
                Map.of("THEN", "park", "FORCED_BY", "", "EMPTY_DIR", "evict", "UNMANAGED", "refuse", "FORCE", ""));
        inputs.putAll(changes);
        return steps.run(new DrainNode(), node, inputs).message();
    }

    private boolean uncordon() {
        return steps.run(new UncordonNode(), node, Map.of("NODE", node)).changed();
    }
}
