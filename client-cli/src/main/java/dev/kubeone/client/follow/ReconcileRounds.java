package dev.kubeone.client.follow;

import dev.kubeone.client.console.Pause;
import dev.kubeone.client.run.ClusterHeldException;
import dev.kubeone.client.run.RunSnapshot;
import dev.kubeone.client.run.Runs;
import dev.kubeone.client.run.Words;
import dev.kubeone.client.server.Server;
import dev.kubeone.client.text.FailureText;
import dev.kubeone.client.text.UtcTime;
import dev.kubeone.client.watch.Detach;
import dev.kubeone.client.watch.PlainView;
import dev.kubeone.manifests.loading.ManifestFile;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.messages.RunRequest;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.model.run.RunStatus;
import io.grpc.StatusRuntimeException;
import io.temporal.client.WorkflowException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;

/**
 * Reconciles a cluster periodically until the process exits, and prints one line per round. This replaces a schedule on
 * servers that do not support schedules. A round that cannot start is reported and skipped; later rounds are not
 * affected.
 *
 * @param every the interval between the starts of two rounds
 */
public record ReconcileRounds(Screen screen, Server server, Duration every, RunOptions options) {
    private static final PrintStream NOWHERE =
            new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);

    /** Returns the exit code when this thread is interrupted. */
    public int untilInterrupted(ManifestFile file) {
        var goodbye = List.of("Stopped reconciling. If a run is in progress, it continues: kubeone-client watch "
                + file.manifest().name());
        return Detach.possibleDuring(goodbye, screen.console().err(), () -> {
            while (!Thread.currentThread().isInterrupted()) {
                var begun = screen.nowMs();
                var outcome = round(file);
                screen.say(UtcTime.text(begun) + "  " + outcome);
                Pause.of(Duration.ofMillis(Math.max(0, begun + every.toMillis() - screen.nowMs())));
            }
            return Detach.EXIT_CODE;
        });
    }

    private String round(ManifestFile file) {
        var request = new RunRequest(
                file.manifest(), file.files(), true, false, screen.console().who(), options);
        var runs = new Runs(server);
        try {
            var run = runs.run(runs.start(RunKind.RECONCILE, request));
            // Only the result is printed. Use the watch command to see individual steps.
            var follow = new RunFollower(screen, server, run, new PlainView(NOWHERE));
            return outcome(follow.until(status -> status.state().waitsForPerson()));
        } catch (ClusterHeldException held) {
            return "not started: " + file.manifest().name() + " is locked by another run";
        } catch (OperatorException known) {
            return "not started: " + known.getMessage();
        } catch (WorkflowException | StatusRuntimeException unanswered) {
            return "not started: the Temporal server at " + server.address()
                    + " does not respond; retrying in the next round";
        }
    }

    private static String outcome(RunSnapshot snapshot) {
        return snapshot.status().map(ReconcileRounds::outcome).orElseGet(snapshot::silence);
    }

    private static String outcome(RunStatus status) {
        if (!status.state().over()) {
            return Words.of(status.state()) + ": kubeone-client status " + status.cluster();
        }
        var failure = status.failure();
        return Words.of(status.state()) + (failure == null ? "" : ": " + FailureText.of(failure, status.state()));
    }
}
