package dev.kubeone.activities.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.steps.plan.Fault;
import dev.kubeone.steps.plan.Problem;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StepDiagnosisTest {
    private static final Fault DISABLED =
            new Fault("unit/kubelet", Fault.Kind.FATAL, new Problem("kubelet is disabled", "enable it"));
    private static final Fault FULL = Fault.of("room", new Problem("/var is full", "free space"));
    private static final Failure FAILED = new Failure(FailureKind.RUNTIME, "start", "", "exit code 1", "retry");

    private final SkippedTime time = new SkippedTime();
    private int observations;

    @TempDir
    private Path directory;

    @Test
    void aShortWaitDoesNotObserveTheHost() {
        assertThat(waitFor(10, diagnosis(DISABLED, true))).isEqualTo("waiting for a pod: Pending");
        assertThat(observations).isZero();
    }

    @Test
    void aLongWaitShowsTheFaultsAndContinues() {
        assertThat(waitFor(60, diagnosis(FULL, true)))
                .isEqualTo("waiting for a pod: Pending; found on the host: /var is full");
        assertThat(observations).isEqualTo(3);
    }

    @Test
    void aStepThatRestartsSomethingReportsItAsStoppedOnlyWhenItIsOverdue() {
        var stopped = Fault.of("pod", new Problem("kube-apiserver is not running", "read its log"));
        var restart = new StepDiagnosis(() -> List.of(stopped, DISABLED), false, true, time);

        assertThat(waitFor(60, restart)).endsWith("Pending; found on the host: kubelet is disabled");
        assertThat(restart.latest()).containsExactly(DISABLED);
        assertThat(restart.explained(FAILED).why()).contains("kube-apiserver is not running");
        assertThat(waitFor(70, restart)).contains("kube-apiserver is not running");
    }

    @Test
    void aFatalFaultEndsOnlyAWaitThatNeedsTheNode() {
        assertThatThrownBy(() -> waitFor(60, diagnosis(DISABLED, true)))
                .hasMessage("wait for a pod: Pending; found on the host: kubelet is disabled → enable it; then retry")
                .isInstanceOfSatisfying(
                        OperatorException.class,
                        e -> assertThat(e.failure().kind().retryable()).isFalse());
        assertThat(time.now()).isEqualTo(Instant.ofEpochSecond(15));

        assertThat(waitFor(60, diagnosis(DISABLED, false))).endsWith("kubelet is disabled");
    }

    @Test
    void aHostThatCannotBeObservedIsNotDiagnosed() {
        assertThat(waitFor(100, diagnosis(Fault.unknown("the host", "timed out"), true)))
                .isEqualTo("waiting for a pod: Pending");
        assertThat(observations).isOne();
    }

    @Test
    void aFailureNamesEachFaultOnceAndAdvisesOnlyIfTheStepNeedsTheNode() {
        var diagnosis = diagnosis(FULL, true);

        assertThat(diagnosis.explained(diagnosis.explained(FAILED)).sentence())
                .isEqualTo("start: exit code 1; found on the host: /var is full → free space; retry");
        assertThat(diagnosis(DISABLED, false).explained(FAILED).sentence())
                .isEqualTo("start: exit code 1; found on the host: kubelet is disabled → retry");
    }

    @Test
    void aLongWaitInAScriptShowsTheFaultsUntilItEnds() {
        try (var log = new RunLogs(directory).open("demo", "run", "w-1/Work")) {
            var progress = new ActivityProgress(log, time, diagnosis(FULL, false));
            progress.line("restarting");
            progress.line("kubeone: still waiting for the kubelet");
            progress.line(null);

            Awaitility.await()
                    .untilAsserted(() -> assertThat(progress.sign("").says())
                            .isEqualTo("waiting for the kubelet; found on the host: /var is full"));
            assertThat(progress.scriptWaits())
                    .as("a cancellation may abandon it")
                    .isFalse();

            progress.line("kubeone: finished waiting for the kubelet");
            assertThat(progress.sign("").says()).isEqualTo("restarting");

            progress.line("kubeone: waiting for the endpoint");
            progress.line("kubeone: still waiting for the endpoint");
            assertThat(progress.scriptWaits()).isTrue();
        }
    }

    private StepDiagnosis diagnosis(Fault fault, boolean needsNode) {
        return new StepDiagnosis(
                () -> {
                    observations++;
                    return List.of(fault);
                },
                needsNode,
                false,
                time);
    }

    /** Returns the last text of the wait. */
    private String waitFor(int seconds, StepDiagnosis diagnosis) {
        var end = time.now().plusSeconds(seconds);
        try (var log = new RunLogs(directory).open("demo", "run", "w-1/Work")) {
            var progress = new ActivityProgress(log, time, diagnosis);
            progress.await(
                    "a pod",
                    Duration.ofMinutes(5),
                    () -> Optional.of("Pending").filter(any -> time.now().isBefore(end)));
            return progress.sign("w-1/Work").says();
        }
    }
}
