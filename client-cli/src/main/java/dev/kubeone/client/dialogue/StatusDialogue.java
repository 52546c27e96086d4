package dev.kubeone.client.dialogue;

import dev.kubeone.client.run.RunCatalogue;
import dev.kubeone.client.run.RunDescription;
import dev.kubeone.client.run.RunSnapshot;
import dev.kubeone.client.run.Runs;
import dev.kubeone.client.run.TemporalRun;
import dev.kubeone.client.server.Server;
import dev.kubeone.client.text.Durations;
import dev.kubeone.client.text.Forecast;
import dev.kubeone.client.text.StatusText;
import dev.kubeone.client.text.UtcTime;
import dev.kubeone.model.failure.FailureKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;

/** Shows the status of runs. It queries the server first, which requires no worker, so the command never hangs. */
public final class StatusDialogue {
    private final Screen screen;

    public StatusDialogue(Screen screen) {
        this.screen = screen;
    }

    /** Shows one cluster. Returns 14 if no worker responds, because the status is then incomplete. */
    public int run(String cluster, Server server) {
        var run = new Runs(server).latest(cluster);
        var description = run.describe();
        var snapshot = run.awaitSnapshot();
        var left = left(server, run, snapshot);
        var document = document(server, description, snapshot).leaving(left);
        var lines = new ArrayList<>(lines(document, description));
        left.ifPresent(millis -> lines.add("  " + Forecast.leftText(millis)));
        screen.about(run.command()).answer(document, lines);
        return snapshot.status().isPresent() || snapshot.endedWithoutStatus()
                ? 0
                : FailureKind.HOST_UNREACHABLE.exitCode();
    }

    private OptionalLong left(Server server, TemporalRun run, RunSnapshot snapshot) {
        var status = snapshot.status().filter(seen -> !seen.state().over());
        var plan = status.flatMap(seen -> run.plan());
        return plan.isEmpty()
                ? OptionalLong.empty()
                : new Runs(server).forecast(status.get().cluster()).left(plan.get(), status.get(), screen.nowMs());
    }

    /** Shows all clusters on the server. */
    public int all(Server server) {
        var runs = new Runs(server);
        var documents = new RunCatalogue(server)
                .clusters().stream()
                        .map(each -> document(
                                server, each, runs.run(each.reference()).snapshotWithHeartbeats()))
                        .toList();
        var lines = new ArrayList<String>();
        documents.forEach(each ->
                lines.addAll(lines(each, Objects.requireNonNull(each.server(), "listed runs have a description"))));
        screen.answer(
                documents,
                lines.isEmpty()
                        ? List.of("No clusters found. To create one, run: kubeone-client start-install")
                        : lines);
        return 0;
    }

    private static RunDocument document(Server server, RunDescription description, RunSnapshot snapshot) {
        var link = server.link(description.workflowId(), description.runId()).orElse("");
        return RunDocument.of(
                description.cluster(), new RunSnapshot(snapshot.answer(), snapshot.silence(), description), link);
    }

    private List<String> lines(RunDocument document, RunDescription description) {
        var lines = new ArrayList<String>();
        if (document.run() == null) {
            lines.addAll(withoutStatus(document, description));
        } else {
            lines.addAll(StatusText.lines(document.run(), screen.nowMs(), screen.ink(), screen.all()));
        }
        if (!document.link().isEmpty()) {
            lines.add("  " + document.link());
        }
        return lines;
    }

    private List<String> withoutStatus(RunDocument document, RunDescription description) {
        var end = description.closedAtMs() == 0 ? screen.nowMs() : description.closedAtMs();
        return List.of(
                document.cluster() + ": " + description.summary() + ", " + document.silence() + ", "
                        + Durations.text(end - description.startedAtMs()),
                "  started " + UtcTime.text(description.startedAtMs()) + " by " + description.requestedBy() + ", run "
                        + description.runId());
    }
}
