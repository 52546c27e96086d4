package dev.kubeone.client.dialogue;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.kubeone.client.run.RunCatalogue;
import dev.kubeone.client.run.RunDescription;
import dev.kubeone.client.run.UnsignedRuns;
import dev.kubeone.client.server.Server;
import dev.kubeone.client.text.Durations;
import dev.kubeone.client.text.Table;
import dev.kubeone.client.text.UtcTime;
import java.util.ArrayList;
import java.util.List;

/** Lists clusters with their latest runs. */
public final class ListDialogue {
    private final Screen screen;

    /**
     * The JSON and YAML form of a cluster's latest run.
     *
     * @param attention why the run cannot continue and how to fix that, or ""
     */
    public record ListedCluster(@JsonUnwrapped RunDescription run, String attention) {}

    public ListDialogue(Screen screen) {
        this.screen = screen;
    }

    public int run(Server server) {
        var runs = new RunCatalogue(server).clusters();
        var unsigned = new UnsignedRuns(server);
        var clusters = runs.stream()
                .map(run -> new ListedCluster(run, unsigned.contains(run) ? unsignedText(run) : ""))
                .toList();
        var lines = new ArrayList<>(
                runs.isEmpty()
                        ? List.of("No clusters found. To create one, run: kubeone-client start-install")
                        : table(runs, "CLUSTER", screen.nowMs()));
        clusters.stream()
                .filter(cluster -> !cluster.attention().isEmpty())
                .forEach(cluster -> lines.add(cluster.run().cluster() + " needs attention: " + cluster.attention()));
        screen.answer(clusters, lines);
        return 0;
    }

    private static String unsignedText(RunDescription run) {
        return "the open run is unsigned, so workers that check signatures refuse its steps → kubeone-client sign "
                + run.cluster();
    }

    static List<String> table(List<RunDescription> runs, String first, long nowMs) {
        var table = new Table(first, "STATE", "STARTED", "DURATION", "USER", "SUMMARY");
        for (var run : runs) {
            var end = run.closedAtMs() == 0 ? nowMs : run.closedAtMs();
            table.row(
                    first.equals("RUN") ? run.runId() : run.cluster(),
                    run.stateText(),
                    UtcTime.text(run.startedAtMs()),
                    Durations.text(end - run.startedAtMs()),
                    run.requestedBy(),
                    run.summary());
        }
        return table.lines();
    }
}
