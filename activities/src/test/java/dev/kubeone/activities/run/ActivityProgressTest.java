package dev.kubeone.activities.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.messages.StepHeartbeat;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ActivityProgressTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String WHAT = "node w-1 to become Ready";

    @TempDir
    private Path folder;

    @Test
    void heartbeatsCarryTheWaitReason() {
        try (var log = new RunLogs(folder).open("demo", "run", "w-1/CheckNode")) {
            var progress = new ActivityProgress(log, new SkippedTime());
            var signs = new ArrayList<StepHeartbeat>();
            progress.line("looking");

            progress.await(WHAT, LIMIT, () -> {
                signs.add(progress.sign("w-1/CheckNode"));
                return signs.size() < 3 ? Optional.of("it is NotReady") : Optional.empty();
            });

            assertThat(signs).extracting(StepHeartbeat::waitsFor).containsOnly(WHAT);
            assertThat(signs)
                    .last()
                    .extracting(StepHeartbeat::says)
                    .isEqualTo("waiting for " + WHAT + ": it is NotReady");
            assertThat(progress.sign("w-1/CheckNode").waitsFor()).isEmpty();
        }
    }

    @Test
    void aWaitThatFailedIsOver() {
        try (var log = new RunLogs(folder).open("demo", "run", "w-1/CheckNode")) {
            var progress = new ActivityProgress(log, new SkippedTime());

            assertThatThrownBy(() -> progress.await(WHAT, LIMIT, () -> Optional.of("it is NotReady")))
                    .isInstanceOf(OperatorException.class);

            assertThat(progress.sign("w-1/CheckNode").waitsFor()).isEmpty();
        }
    }

    @Test
    void aScriptsWaitReasonLastsUntilItsNextMessage() {
        try (var log = new RunLogs(folder).open("demo", "run", "cp-1/KubeadmInit")) {
            var progress = new ActivityProgress(log, new SkippedTime());

            progress.line("kubeone: waiting for api:6443 to lead to this API server");
            assertThat(progress.sign("s"))
                    .isEqualTo(new StepHeartbeat(
                            "s",
                            "waiting for api:6443 to lead to this API server",
                            "api:6443 to lead to this API server"));

            progress.line("kubeone: changed control plane initialised");
            assertThat(progress.sign("s").waitsFor()).isEmpty();
        }
    }

    @Test
    void aStepThatWorksWaitsForNothing() {
        try (var log = new RunLogs(folder).open("demo", "run", "w-1/CheckNode")) {
            var progress = new ActivityProgress(log, new SkippedTime());

            List.of("nobody is waiting for w-1", "done").forEach(progress::line);

            assertThat(progress.sign("w-1/CheckNode")).isEqualTo(new StepHeartbeat("w-1/CheckNode", "done", ""));
        }
    }
}
