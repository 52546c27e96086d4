package dev.kubeone.client.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.client.Samples;
import dev.kubeone.workflows.contract.Names;
import dev.kubeone.workflows.contract.RunExclusionActivities;
import io.temporal.api.history.v1.HistoryEvent;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.function.Predicate;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

/** Changes to MachineDeployments during a run, and during each other. */
class MachinesLockTest extends CommandCase {
    @Test
    void everyChangeIsRefusedWhileARunReplacesMachines() {
        cluster.plans(Samples.machines(), Samples.nothingToDo());
        startHeldRun("ReplaceMachines");

        for (var change :
                List.of("scale prod pool-a 5", "rollout prod pool-a", "pause prod pool-a", "resume prod pool-a")) {
            forget();
            assertThat(run(("machinedeployments " + change).split(" ")))
                    .as(change)
                    .isEqualTo(22);
            assertThat(err()).contains("a run is in progress and changes machines", "kubeone-client cancel prod");
        }
        assertThat(cluster.machineChanges).isEmpty();
        assertThat(run("machinedeployments", "list", "prod")).isZero();

        cluster.letStepsGo();
        assertThat(run("watch", "prod")).isZero();
        assertThat(scale()).isZero();
    }

    @Test
    void aRunThatLeavesMachinesAloneDoesNotPreventScaling() {
        cluster.plans(Samples.plan(), Samples.nothingToDo());
        startHeldRun("PrepareOs");

        assertThat(scale()).isZero();

        cluster.letStepsGo();
        assertThat(run("watch", "prod")).isZero();
    }

    @Test
    void aParkedRunAllowsAChangeAndItsRetryWaitsForIt() throws Exception {
        cluster.plans(Samples.machines(), Samples.nothingToDo());
        cluster.failing("ReplaceMachines");
        assertThat(run("start-install", "-y")).isEqualTo(23);
        var change = heldChange();
        cluster.healed("ReplaceMachines");

        assertThat(run("retry", "prod")).isZero();
        awaitEvent(event -> event.getActivityTaskFailedEventAttributes()
                .getFailure()
                .getApplicationFailureInfo()
                .getType()
                .equals(RunExclusionActivities.DEFERRED));

        assertThat(cluster.ran).isEmpty();
        cluster.machineGate.countDown();
        assertThat(change.get()).isZero();
        assertThat(run("watch", "prod")).isZero();
        assertThat(cluster.ran).containsExactly("ReplaceMachines");
    }

    @Test
    void changesTakeTurns() throws Exception {
        cluster.plans(Samples.nothingToDo());
        assertThat(run("start-install", "-y")).isZero();
        var first = heldChange();

        var second = CompletableFuture.supplyAsync(this::scale, work -> new Thread(work).start());
        Awaitility.await().during(Duration.ofSeconds(1)).until(() -> cluster.machineChanges.size() == 1);
        cluster.machineGate.countDown();

        assertThat(List.of(first.get(), second.get())).containsOnly(0);
        assertThat(cluster.machineChanges).hasSize(2);
    }

    private void startHeldRun(String step) {
        cluster.holdSteps();
        assertThat(run("start-install", "-y", "--detach")).isZero();
        awaitEvent(event -> event.getActivityTaskScheduledEventAttributes()
                .getActivityType()
                .getName()
                .equals(step));
    }

    private CompletableFuture<Integer> heldChange() {
        cluster.machineGate = new CountDownLatch(1);
        var change = CompletableFuture.supplyAsync(this::scale, work -> new Thread(work).start());
        Awaitility.await().until(() -> !cluster.machineChanges.isEmpty());
        return change;
    }

    private int scale() {
        return run("machinedeployments", "scale", "prod", "pool-a", "5");
    }

    private void awaitEvent(Predicate<HistoryEvent> wanted) {
        Awaitility.await()
                .until(() ->
                        temporal.getWorkflowClient().fetchHistory(Names.clusterWorkflow("prod")).getEvents().stream()
                                .anyMatch(wanted));
    }
}
