package dev.kubeone.client.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.client.Samples;
import dev.kubeone.client.run.Runs;
import dev.kubeone.manifests.loading.ManifestSource;
import dev.kubeone.model.messages.FileBundle;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.messages.RunRequest;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

/** Tests operator decisions on a run: approve, retry and set, including invalid ones. */
final class DecisionsTest extends CommandCase {
    @Test
    void aParkedRunInAPipeLeavesWithTheCommandsToAnswerAndRetryFinishesIt() {
        cluster.plans(Samples.plan(), Samples.nothingToDo());
        cluster.failing("PrepareOs");

        assertThat(run("start-install", "-y")).isEqualTo(23);
        assertThat(out()).contains("no space left on device", "kubeone-client retry prod --step w-1/PrepareOs");

        cluster.healed("PrepareOs");
        assertThat(run("retry", "prod", "--reason", "@" + folder)).isZero();
        assertThat(run("watch", "prod")).isZero();
        assertThat(run("history", "prod")).isZero();
        assertThat(out()).contains("decided: retry").contains("@" + folder);
    }

    @Test
    void anUpgradeThatIsToBeApprovedBatchByBatchLeavesAPipeAndApproveLetsItBegin() {
        cluster.plans(Samples.oneBatch(), Samples.nothingToDo());

        assertThat(run("start-upgrade", "-y", "--approve-each", "batch")).isEqualTo(23);
        assertThat(out())
                .contains("Waiting for approval to start: Upgrade workers, batch 1 of 1")
                .contains("kubeone-client approve prod");
        assertThat(cluster.ran).isEmpty();
        forget();

        assertThat(run("approve", "prod")).isEqualTo(2);
        assertThat(run("approve", "prod", "-y")).isZero();
        assertThat(run("watch", "prod")).isZero();
        assertThat(cluster.ran).containsExactly("PrepareOs", "CheckWorkloads");
        assertThat(run("history", "prod")).isZero();
        assertThat(out()).contains("decided: approve").contains("Upgrade workers, batch 1 of 1");
    }

    @Test
    void aLimitIsRefusedWhereNoBatchIsLeftAndAnUnknownWordIsAWrongCommandLine() {
        cluster.plans(Samples.oneBatch(), Samples.nothingToDo());
        cluster.failing("PrepareOs");
        assertThat(run("start-upgrade", "-y")).isEqualTo(23);

        assertThat(run("set", "max-unavailable", "prod", "3")).isEqualTo(21);
        assertThat(err()).contains("no worker batches remain");
        assertThat(run("set")).isEqualTo(2);
        assertThat(run("start-upgrade", "-y", "--approve-each", "everything")).isEqualTo(2);
    }

    @Test
    void theLimitOfBatchesThatHaveNotBegunCanBeSet() {
        cluster.plans(Samples.oneBatch(), Samples.nothingToDo());
        assertThat(run("start-upgrade", "-y", "--approve-each", "batch,control-plane"))
                .isEqualTo(23);

        assertThat(run("set", "max-unavailable", "prod", "50%", "--reason", "quiet night"))
                .isZero();
        assertThat(out()).contains("prod: max-unavailable is now 50%; remaining batches: 1");
        assertThat(run("approve", "prod", "-y")).isZero();
        assertThat(run("watch", "prod")).isZero();
        assertThat(run("history", "prod")).isZero();
        assertThat(out()).contains("decided: set max-unavailable").contains("quiet night");
    }

    @Test
    void aPlanIsApprovedLaterByItsHash() {
        cluster.plans(Samples.plan(), Samples.plan(), Samples.nothingToDo());
        startUnapproved();

        assertThat(run("approve", "prod", "--plan", "ffffffff")).isEqualTo(21);
        assertThat(err()).contains("the pending plan has a different hash, 5f2d9c0a1b3e");
        assertThat(run("approve", "prod")).isEqualTo(2);
        assertThat(run("approve", "prod", "--plan", "5f2d9c0a1b3e")).isZero();
        assertThat(run("watch", "prod")).isZero();
    }

    @Test
    void aDecisionThatDoesNotFitIsRefusedWithTheReason() {
        cluster.plans(Samples.nothingToDo());
        run("start-install", "-y");

        assertThat(run("resume", "prod")).isEqualTo(21);
        assertThat(err()).contains("error: resume: the run has already finished");
    }

    /** Starts an install whose client exits before the plan is approved. */
    private void startUnapproved() {
        var request = new RunRequest(
                ManifestSource.of("kubeone.yaml", folder).load().manifest(),
                FileBundle.EMPTY,
                false,
                false,
                "ana@desk",
                RunOptions.NONE);
        try (var server = server()) {
            var runs = new Runs(server);
            var run = runs.run(runs.start(dev.kubeone.model.plan.RunKind.INSTALL, request));
            Awaitility.await()
                    .until(() -> run.snapshot()
                            .status()
                            .filter(status -> status.state().waitsForPerson())
                            .isPresent());
        }
    }
}
