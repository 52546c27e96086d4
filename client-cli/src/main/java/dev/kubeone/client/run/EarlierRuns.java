package dev.kubeone.client.run;

import dev.kubeone.client.server.Server;
import dev.kubeone.client.text.Forecast;
import dev.kubeone.model.run.RunStatus;
import io.grpc.StatusRuntimeException;
import java.util.List;
import java.util.Optional;

/** Reads the finished runs of a cluster that the server still retains. */
final class EarlierRuns {
    /** Enough runs to compute medians, but few enough to read interactively. */
    private static final int MOST = 8;

    private EarlierRuns() {}

    /**
     * Returns an empty forecast if the server cannot list runs or does not respond. A plan is still useful without one.
     */
    static Forecast forecast(Server server, String cluster) {
        return Forecast.by(server.complete() ? statuses(server, cluster) : List.of());
    }

    private static List<RunStatus> statuses(Server server, String cluster) {
        var runs = new Runs(server);
        try {
            return new RunCatalogue(server)
                    .runsOf(cluster).stream()
                            .filter(run -> !run.state().open())
                            .limit(MOST)
                            .map(run -> runs.run(run.reference()).result())
                            .flatMap(Optional::stream)
                            .toList();
        } catch (StatusRuntimeException unanswered) {
            return List.of();
        }
    }
}
