package dev.kubeone.client.dialogue;

import dev.kubeone.client.run.RunCatalogue;
import dev.kubeone.client.run.RunDescription;
import dev.kubeone.client.run.Runs;
import dev.kubeone.client.server.Server;
import dev.kubeone.client.text.HistoryText;
import dev.kubeone.client.text.Retry;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.run.RunStatus;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Lists the runs of a cluster and shows the events of one run. */
public final class HistoryDialogue {
    private final Screen screen;

    /**
     * The JSON and YAML form of a cluster's history.
     *
     * @param runs newest first; empty if the server cannot list runs
     * @param silence why {@code run} is missing, or ""
     * @param run the requested run, or the latest by default; null if its status is unavailable
     * @param laterTries the retries of its steps
     */
    public record HistoryDocument(
            String cluster,
            List<RunDescription> runs,
            String silence,
            @Nullable RunStatus run,
            List<Retry> laterTries) {
        public HistoryDocument {
            laterTries = List.copyOf(laterTries);
            runs = List.copyOf(runs);
        }
    }

    public HistoryDialogue(Screen screen) {
        this.screen = screen;
    }

    /** @param runId the run to show, or "" for the latest */
    public int run(String cluster, String runId, Server server) {
        var runs = new Runs(server);
        var run = runs.run(runs.find(cluster, runId));
        var description = run.describe();
        var snapshot = run.awaitSnapshot();
        var others = server.complete() ? new RunCatalogue(server).runsOf(cluster) : List.of(description);
        var document = new HistoryDocument(cluster, others, snapshot.silence(), snapshot.answer(), run.retries());
        screen.about(run.command()).answer(document, lines(document));
        return snapshot.status().isPresent() || snapshot.endedWithoutStatus()
                ? 0
                : FailureKind.HOST_UNREACHABLE.exitCode();
    }

    private List<String> lines(HistoryDocument document) {
        var lines = new ArrayList<>(ListDialogue.table(document.runs(), "RUN", screen.nowMs()));
        lines.add("");
        if (document.run() == null) {
            lines.add(document.silence());
        } else {
            lines.add("run " + document.run().runId());
            lines.addAll(HistoryText.lines(document.run(), document.laterTries()));
        }
        return lines;
    }
}
