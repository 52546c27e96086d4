package dev.kubeone.client.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.client.Samples;
import dev.kubeone.client.run.RunReference;
import dev.kubeone.client.run.Runs;
import dev.kubeone.client.run.TemporalRun;
import dev.kubeone.model.run.RunState;
import dev.kubeone.workflows.contract.Names;
import io.temporal.client.WorkflowOptions;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests what a reset destroys and which runs it terminates. */
final class StartResetTest extends CommandCase {
    @Test
    void aResetShowsWhatItDestroysAndRequiresTheClusterName() {
        cluster.plans(Samples.reset("cp-1", "w-1"), Samples.reset("cp-1", "w-1"), Samples.reset());
        answer("prod\n");

        assertThat(run("start-reset")).isZero();

        assertThat(out())
                .contains(
                        "This destroys prod.",
                        "Use --remove-binaries to remove them",
                        "prod: reset 1.34.4, done after");
        assertThat(out()).doesNotContain("kubectl --kubeconfig");
        assertThat(err()).contains("Enter the cluster name");
        assertThat(cluster.ran).containsExactly("ResetHost", "ResetHost");
    }

    @Test
    void aYesIsNotTheClustersName() {
        cluster.plans(Samples.reset("cp-1"));
        answer("yes\n");

        assertThat(run("start-reset")).isEqualTo(24);
        assertThat(cluster.ran).isEmpty();
    }

    @Test
    void reportsAnEmptyReset() {
        cluster.plans(Samples.reset());

        assertThat(run("start-reset", "-y")).isZero();
        assertThat(out()).contains("Nothing to do: prod is not installed on any of its hosts.");
    }

    @Test
    void theRunThatIsStuckIsCancelledOnRecordAndThenTheClusterIsReset() {
        cluster.plans(Samples.plan(), Samples.reset("cp-1", "w-1"), Samples.reset());
        cluster.failing("PrepareOs");
        assertThat(run("start-install", "-y")).isEqualTo(23);
        var stuck = latestRun();

        assertThat(run("start-reset", "-y")).isZero();

        assertThat(out()).contains("prod is locked by another run: Install prod 1.34.4", "Cancellation requested");
        assertThat(cluster.ran).containsExactly("ResetHost", "ResetHost");
        var ended = stuck.snapshot().answer();
        assertThat(ended.state()).isEqualTo(RunState.CANCELLED);
        assertThat(ended.decisions())
                .last()
                .satisfies(decision -> assertThat(decision.what()).isEqualTo("cancel"))
                .satisfies(decision -> assertThat(decision.about()).isEqualTo("the cluster is being reset"));
    }

    @Test
    void aRunForTheOtherKindOfHostsIsNotTakenOver() {
        var options = WorkflowOptions.newBuilder()
                .setWorkflowId(Names.clusterWorkflow("prod"))
                .setTaskQueue(Names.SIMULATED_TASK_QUEUE);
        temporal.getWorkflowClient()
                .newUntypedWorkflowStub("InstallWorkflow", options.build())
                .start();

        for (var command : List.of("start-reset", "apply")) {
            forget();
            assertThat(run(command, "-y")).isEqualTo(2);
            assertThat(err()).contains("it is for simulated hosts");
        }
    }

    @Test
    void aPersonMayLeaveTheRunThatHoldsTheCluster() {
        cluster.plans(Samples.plan());
        cluster.failing("PrepareOs");
        run("start-install", "-y");
        var stuck = latestRun();
        answer("no\n");

        assertThat(run("start-reset")).isEqualTo(22);

        assertThat(err()).contains("Cancel that run?", "no second run was started");
        assertThat(stuck.snapshot().answer().state()).isEqualTo(RunState.NEEDS_ATTENTION);
        assertThat(cluster.ran).isEmpty();
    }

    @Test
    void aProgressingResetIsNotCancelledByASecondOne() {
        cluster.plans(Samples.reset("cp-1"), Samples.reset());
        cluster.holdSteps();
        assertThat(run("start-reset", "-y", "--detach")).isZero();

        assertThat(run("start-reset", "-y")).isEqualTo(22);

        cluster.letStepsGo();
        assertThat(run("watch", "prod")).isZero();
    }

    /** Returns the latest run, pinned by run ID so that later runs do not replace it. */
    private TemporalRun latestRun() {
        var runs = new Runs(server());
        var now = runs.latest("prod").describe();
        return runs.run(new RunReference(now.workflowId(), now.runId()));
    }
}
