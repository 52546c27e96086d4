package dev.kubeone.steps.machines;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.steps.kubernetes.machines.Machine;
import dev.kubeone.steps.kubernetes.machines.Machine.MachineNode;
import dev.kubeone.steps.kubernetes.machines.MachineDeployment;
import dev.kubeone.steps.kubernetes.machines.MachineDeployment.Status;
import dev.kubeone.steps.kubernetes.machines.MachineDeployment.Wanted;
import dev.kubeone.steps.kubernetes.machines.MachineProvisioner;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests rollout progress and the detection of stuck machines. */
class MachineRolloutTest {
    private static final Instant BEGAN = Instant.parse("2026-01-01T12:00:00Z");
    private static final Status DONE = new Status(2, 2, 2, 2);

    private static MachineDeployment pool(Status status, Machine... machines) {
        return new MachineDeployment(
                "pool-a",
                "kube-system",
                MachineProvisioner.MACHINE_CONTROLLER,
                true,
                false,
                new Wanted(2, 2, "1.34.4", false),
                status,
                List.of(machines));
    }

    private static Machine machine(String name, String version, MachineNode node) {
        return new Machine(name, version, BEGAN, null, List.of(), "", "", true, node);
    }

    private static Machine whole(String name) {
        return machine(name, "1.34.4", node("1.34.4", ""));
    }

    private static MachineNode node(String version, String problem) {
        return new MachineNode("node-1", version, problem, BEGAN);
    }

    private static String left(MachineDeployment pool) {
        return new MachineRollout(pool, Hints.NONE).unfinished().orElse("nothing");
    }

    private static Optional<String> stuck(MachineDeployment pool, Duration after) {
        return new StuckMachines(pool, Hints.NONE, BEGAN, BEGAN.plus(after))
                .find()
                .map(StalledRollout::why);
    }

    @Test
    void finishesWhenOnlyReadyUpgradedMachinesRemain() {
        assertThat(left(pool(DONE, whole("a"), whole("b")))).isEqualTo("nothing");
        assertThat(left(pool(DONE, whole("a"), whole("b"), machine("old", "1.33.1", node("1.33.1", "")))))
                .isEqualTo("2 of 2 machines at v1.34.4, waiting for 1 older machines to be replaced");
        assertThat(left(pool(DONE, whole("a"), machine("b", "1.34.4", node("1.33.1", "")))))
                .isEqualTo("1 of 2 machines at v1.34.4, waiting for machine b: its node runs v1.33.1");
    }

    @Test
    void waitsUntilControllerObservesChange() {
        var unseen = pool(new Status(1, 2, 2, 2), whole("a"), whole("b"));

        assertThat(left(unseen)).endsWith("waiting for machine-controller to observe the change");
        assertThat(stuck(unseen, Duration.ofMinutes(1))).isEmpty();
        assertThat(stuck(unseen, Duration.ofMinutes(3)))
                .contains("machine-controller is not reconciling MachineDeployment pool-a");
    }

    @Test
    void waitsForControllerCounts() {
        assertThat(left(pool(new Status(2, 2, 1, 2), whole("a"), whole("b"))))
                .endsWith("waiting for 1 machines with an older template to be replaced");
        assertThat(left(pool(new Status(2, 2, 2, 1), whole("a"), whole("b"))))
                .endsWith("waiting for 1 machines to be available");
    }

    @Test
    void reportsProviderErrorAfterGrace() {
        var refused = new Machine(
                "b", "1.34.4", BEGAN, null, List.of(), "InsufficientResources: quota exceeded", "", false, null);
        var pool = pool(DONE, whole("a"), refused);

        assertThat(left(pool)).endsWith("waiting for machine b: InsufficientResources: quota exceeded");
        assertThat(stuck(pool, Duration.ofSeconds(20))).isEmpty();
        assertThat(stuck(pool, Duration.ofSeconds(40))).contains("machine b: InsufficientResources: quota exceeded");
    }

    /** Cluster API providers report progress and errors in the same field. */
    @Test
    void showsProvisioningMessageAndFailsOnlyAfterDelay() {
        var made = new Machine("b", "1.34.4", BEGAN, null, List.of(), "", "server limit exceeded", false, null);
        var pool = pool(DONE, whole("a"), made);

        assertThat(left(pool))
                .endsWith("waiting for machine b: the provider has not created its instance: server limit exceeded");
        assertThat(stuck(pool, Duration.ofMinutes(9))).isEmpty();
        assertThat(stuck(pool, Duration.ofMinutes(11)))
                .contains("machine b has no instance after 10 minutes: server limit exceeded");
    }

    @Test
    void aMachineThatNeitherJoinsNorBecomesReadyHasTenMinutes() {
        var silent = pool(DONE, whole("a"), machine("b", "1.34.4", null));
        var ill = pool(DONE, whole("a"), machine("b", "1.34.4", node("1.34.4", "KubeletNotReady: no pod network")));

        assertThat(stuck(silent, Duration.ofMinutes(9))).isEmpty();
        assertThat(stuck(silent, Duration.ofMinutes(11)).orElseThrow())
                .startsWith("machine b has an instance but no node after 10 minutes");
        assertThat(stuck(ill, Duration.ofMinutes(11)))
                .contains("node node-1 of machine b is not Ready: KubeletNotReady: no pod network");
    }

    @Test
    void reportsStuckOldMachineWithCause() {
        var old = new Machine(
                "old",
                "1.33.1",
                BEGAN,
                BEGAN,
                List.of("machine-node-delete-finalizer"),
                "",
                "",
                true,
                node("1.33.1", ""));
        var pool = pool(DONE, whole("a"), whole("b"), old);
        var hints = new Hints(
                Map.of("old", "PodDisruptionBudget shop/web (minAvailable 2) blocks eviction of shop/web-1"), "");

        assertThat(new MachineRollout(pool, hints).unfinished().orElseThrow())
                .endsWith(
                        "waiting for machine old to be deleted; PodDisruptionBudget shop/web (minAvailable 2) blocks eviction of"
                                + " shop/web-1");
        assertThat(new StuckMachines(pool, hints, BEGAN, BEGAN.plus(Duration.ofMinutes(31)))
                        .find()
                        .orElseThrow()
                        .why())
                .contains("machine-node-delete-finalizer; PodDisruptionBudget shop/web");
    }

    @Test
    void reportsPausedDeploymentImmediately() {
        var paused = new MachineDeployment(
                "pool-a",
                "machines",
                MachineProvisioner.CLUSTER_API,
                true,
                false,
                new Wanted(2, 2, "1.34.4", true),
                DONE,
                List.of(whole("a")));

        assertThat(stuck(paused, Duration.ZERO)).contains("MachineDeployment pool-a is paused");
        assertThat(new StuckMachines(paused, Hints.NONE, BEGAN, BEGAN)
                        .find()
                        .orElseThrow()
                        .next())
                .contains("kubectl -n machines patch machinedeployments.cluster.x-k8s.io pool-a ");
    }

    /** A manual retry gets the full timeout, regardless of the machine's age. */
    @Test
    void noClockStartsBeforeTheWaiting() {
        var silent = pool(DONE, machine("b", "1.34.4", null));
        var retried = BEGAN.plus(Duration.ofHours(3));

        assertThat(new StuckMachines(silent, Hints.NONE, retried, retried.plus(Duration.ofMinutes(9))).find())
                .isEmpty();
    }
}
