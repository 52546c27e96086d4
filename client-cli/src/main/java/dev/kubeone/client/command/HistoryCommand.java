package dev.kubeone.client.command;

import dev.kubeone.client.run.Retry;
import dev.kubeone.client.run.RunCatalogue;
import dev.kubeone.client.run.RunDescription;
import dev.kubeone.client.run.Runs;
import dev.kubeone.client.server.Purpose;
import dev.kubeone.client.text.HistoryText;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.run.RunStatus;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "history",
        description = "List a cluster's newest runs and show the steps and decisions of one run.",
        footer = {"", "Example:", "  kubeone-client history prod"})
final class HistoryCommand extends Subcommand {
    @Mixin
    private ClusterArgument cluster;

    @Mixin
    private OutputOption output;

    @Option(names = "--run", paramLabel = "ID", description = "Run to show. Default: the latest run.")
    private String runId = "";

    @Option(names = "--limit", paramLabel = "N", description = "List the newest N runs, or all with 0. Default: 20.")
    private int limit = 20;

    @Override
    public Integer call() {
        if (limit < 0) {
            throw invalid("--limit must be 0 or more, but is " + limit);
        }
        var name = cluster.name();
        try (var server = connect(Purpose.LOOK)) {
            var runs = new Runs(server);
            var run = runs.run(runs.find(name, runId));
            var description = run.describe();
            var snapshot = run.awaitSnapshot();
            var most = limit == 0 ? Integer.MAX_VALUE : limit;
            var listed = server.complete()
                    ? new RunCatalogue(server).runsOf(name).limit(most + 1L).toList()
                    : List.of(description);
            var document = new HistoryDocument(
                    name,
                    listed.stream().limit(most).toList(),
                    listed.size() > most,
                    snapshot.silence(),
                    snapshot.answer(),
                    run.retries());
            output.screen().about(run.command()).answer(document, lines(document));
            return snapshot.status().isPresent() || snapshot.endedWithoutStatus()
                    ? 0
                    : FailureKind.HOST_UNREACHABLE.exitCode();
        }
    }

    /**
     * The JSON and YAML form of a cluster's history.
     *
     * @param runs newest first; empty if the server cannot list runs
     * @param olderRuns whether the limit has left out any
     * @param silence why {@code run} is missing, or ""
     * @param run the requested run, or the latest by default; null if its status is unavailable
     * @param laterTries the retries of its steps
     */
    record HistoryDocument(
            String cluster,
            List<RunDescription> runs,
            boolean olderRuns,
            String silence,
            @Nullable RunStatus run,
            List<Retry> laterTries) {
        HistoryDocument {
            laterTries = List.copyOf(laterTries);
            runs = List.copyOf(runs);
        }
    }

    private List<String> lines(HistoryDocument document) {
        var lines = new ArrayList<>(
                HistoryText.table(document.runs(), "RUN", output.screen().nowMs()));
        if (document.olderRuns()) {
            lines.add("To list older runs, run: kubeone-client history " + document.cluster() + " --limit 0");
        }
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
