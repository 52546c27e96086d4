package dev.kubeone.worker.metrics;

import dev.kubeone.model.backup.Backup;
import dev.kubeone.model.backup.BackupStatus;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.steps.snapshots.BackupStore;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.MultiGauge.Row;
import io.micrometer.core.instrument.Tags;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports when the newest backups of each cluster in the store were taken. */
final class BackupMetrics {

    private static final Logger LOG = LoggerFactory.getLogger(BackupMetrics.class);

    private final BackupStore store;
    private final MultiGauge latest;
    private final MultiGauge verified;
    private final MultiGauge snapshot;

    BackupMetrics(Metrics metrics, BackupStore store) {
        this.store = store;
        this.snapshot =
                gauge(metrics, "kubeone.snapshot.taken.timestamp", "Time of the cluster's most recent snapshot");
        this.latest = gauge(metrics, "kubeone.backup.taken.timestamp", "Time of the cluster's most recent backup");
        this.verified = gauge(
                metrics,
                "kubeone.backup.verified.timestamp",
                "Time at which the cluster's most recent verified backup was taken");
    }

    /** If the store is unavailable, the previous values remain, so that they age and raise an alert. */
    void refresh() {
        var clusters = new TreeMap<String, List<Backup>>();
        try {
            store.clusters().forEach(cluster -> clusters.put(cluster, store.list(cluster)));
        } catch (OperatorException cause) {
            LOG.warn("could not check the age of backups: {}", cause.getMessage());
            return;
        }
        latest.register(rows(clusters, all -> BackupStatus.of(all).latestTakenAtMs()), true);
        verified.register(rows(clusters, all -> BackupStatus.of(all).verifiedTakenAtMs()), true);
        snapshot.register(rows(clusters, all -> all.isEmpty() ? 0 : all.get(0).takenAtMs()), true);
    }

    private static List<Row<?>> rows(Map<String, List<Backup>> clusters, ToLongFunction<List<Backup>> millis) {
        return clusters.entrySet().stream()
                .filter(cluster -> millis.applyAsLong(cluster.getValue()) > 0)
                .<Row<?>>map(cluster ->
                        Row.of(Tags.of("cluster", cluster.getKey()), millis.applyAsLong(cluster.getValue()) / 1000.0))
                .toList();
    }

    private static MultiGauge gauge(Metrics metrics, String name, String description) {
        return MultiGauge.builder(name)
                .description(description)
                .baseUnit("seconds")
                .register(metrics.registry());
    }
}
