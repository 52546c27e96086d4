package dev.kubeone.client.run;

import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.fleet.FleetRequest;
import dev.kubeone.model.fleet.Wave;
import dev.kubeone.workflows.connection.WorkflowJson;
import dev.kubeone.workflows.payloads.LargePayloads;
import io.temporal.common.converter.DataConverter;
import java.util.Comparator;

/** Estimates what a rollout writes to its history, which Temporal limits. {@code FleetScaleIT} compares it with real rollouts. */
public final class RolloutSize {
    private static final long MB = 1_000_000;

    /** Of Temporal's 50 MB, the rest is left for retries and changes of health. */
    private static final long MOST_HISTORY = 40 * MB;

    /** The commands of a workflow task travel in one message of at most 4 MB. */
    private static final long MOST_AT_ONCE = 3 * MB;

    /** Its events, its steps for the whole cluster, and its share of the surveys of 200 clusters. */
    private static final long PER_CLUSTER = 50_000;

    /** Before the run, during the soak time, at its end, and until the other clusters have had their last check. */
    private static final int SOAK_CHECKS = 4;

    private static final DataConverter JSON = WorkflowJson.dataConverter();

    private RolloutSize() {}

    public static long historyBytes(FleetRequest request) {
        var runs = request.planOnly() ? 1 : 2;
        var checks = request.planOnly() ? 0 : SOAK_CHECKS;
        var bytes = 0L;
        for (var wave : request.waves()) {
            for (var cluster : wave.clusters()) {
                // The cluster is in the input. Its plan and its run each have a request and a result.
                bytes += PER_CLUSTER
                        + stored(cluster)
                        + runs
                                * (stored(cluster)
                                        + cluster.manifest().hosts().size() * FleetRequest.RESULT_BYTES_PER_HOST)
                        + checks * check(wave, cluster);
            }
        }
        return bytes;
    }

    /** @throws OperatorException if the rollout could exceed a limit */
    static void requireFits(FleetRequest request, String what) {
        var bytes = historyBytes(request);
        if (bytes > MOST_HISTORY) {
            throw tooLarge(what, "its history could grow to", bytes, MOST_HISTORY, "split it into several fleets");
        }
        for (var wave : request.waves()) {
            var atOnce = atOnce(wave);
            if (!request.planOnly() && atOnce > MOST_AT_ONCE) {
                throw tooLarge(
                        what,
                        "the manifests and addons that wave " + wave.name() + " sends at once could total",
                        atOnce,
                        MOST_AT_ONCE,
                        "split it into several waves");
            }
        }
    }

    /** As many clusters as the concurrency allows can start their runs while all others start a check. */
    private static long atOnce(Wave<FleetRequest.Cluster> wave) {
        var runs = wave.clusters().stream()
                .map(cluster -> stored(cluster) - check(wave, cluster))
                .sorted(Comparator.reverseOrder())
                .limit(wave.concurrency());
        return runs.mapToLong(bytes -> Math.max(0, bytes)).sum()
                + wave.clusters().stream()
                        .mapToLong(cluster -> check(wave, cluster))
                        .sum();
    }

    private static long check(Wave<?> wave, FleetRequest.Cluster cluster) {
        return wave.soakSeconds() == 0 ? 0 : stored(cluster.manifest());
    }

    /** A large payload goes to the payload store. Without one, the whole request has at most 1.9 MB, which the reserve covers. */
    private static long stored(Object value) {
        var bytes = JSON.toPayload(value).orElseThrow().getSerializedSize();
        return bytes < LargePayloads.LARGE ? bytes : 0;
    }

    private static OperatorException tooLarge(String what, String why, long bytes, long most, String next) {
        return FailureKind.MANIFEST.error(
                what, "", why + " " + (bytes + MB - 1) / MB + " MB, but the limit is " + most / MB + " MB", next);
    }
}
