package dev.kubeone.client.command;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.kubeone.client.run.RunCatalogue;
import dev.kubeone.client.run.RunDescription;
import dev.kubeone.client.run.UnsignedRuns;
import dev.kubeone.client.server.Purpose;
import dev.kubeone.client.text.HistoryText;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
        name = "list",
        description = {"List clusters and their latest runs.", "Also reports open runs that are unsigned."},
        footer = {"", "Example:", "  kubeone-client list -o json"})
final class ListCommand extends Subcommand {
    @Mixin
    private OutputOption output;

    @Override
    public Integer call() {
        try (var server = connect(Purpose.LOOK)) {
            var screen = output.screen();
            var runs = new RunCatalogue(server).clusters();
            var unsigned = new UnsignedRuns(server);
            var clusters = runs.stream()
                    .map(run -> new ListedCluster(run, unsigned.contains(run) ? unsignedText(run) : ""))
                    .toList();
            var lines = new ArrayList<>(
                    runs.isEmpty()
                            ? List.of("No clusters found. To create one, run: kubeone-client apply")
                            : HistoryText.table(runs, "CLUSTER", screen.nowMs()));
            clusters.stream()
                    .filter(cluster -> !cluster.attention().isEmpty())
                    .forEach(
                            cluster -> lines.add(cluster.run().cluster() + " needs attention: " + cluster.attention()));
            screen.answer(clusters, lines);
            return 0;
        }
    }

    /**
     * The JSON and YAML form of a cluster's latest run.
     *
     * @param attention why the run cannot continue and how to fix that, or ""
     */
    record ListedCluster(@JsonUnwrapped RunDescription run, String attention) {}

    private static String unsignedText(RunDescription run) {
        return "the open run is unsigned, so workers that check signatures refuse its steps → kubeone-client sign "
                + run.cluster();
    }
}
