package dev.kubeone.activities.backup;

import dev.kubeone.model.backup.Backup;
import dev.kubeone.model.backup.BackupAnswer;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.steps.backup.HostSnapshots;
import dev.kubeone.steps.record.ClusterHosts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** Finds the snapshots that a cluster's control planes keep. */
record SnapshotsOnHosts(String cluster, ClusterHosts hosts, List<HostConfig> controlPlanes) {

    /** Operators list backups when hosts are down. */
    private static final Duration LIMIT = Duration.ofSeconds(10);

    /** The answer's detail has a line for each host that could not be checked. */
    BackupAnswer list() {
        var found = new ArrayList<Backup>();
        var problems = new ArrayList<String>();
        var threads = Executors.newCachedThreadPool();
        try {
            var tasks = controlPlanes.stream()
                    .<Callable<List<Backup>>>map(host -> () -> on(host).list(cluster))
                    .toList();
            var results = threads.invokeAll(tasks, LIMIT.toMillis(), TimeUnit.MILLISECONDS);
            for (var n = 0; n < results.size(); n++) {
                var problem = "could not list the snapshots on "
                        + controlPlanes.get(n).displayName() + ": ";
                try {
                    found.addAll(results.get(n).get());
                } catch (CancellationException late) {
                    problems.add(problem + "no response within " + LIMIT.toSeconds() + " s");
                } catch (ExecutionException e) {
                    problems.add(problem + Objects.requireNonNull(e.getCause()).getMessage());
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw FailureKind.RUNTIME.error("list the snapshots", cluster, "the worker is stopping", "retry", e);
        } finally {
            threads.shutdownNow();
        }
        return new BackupAnswer(found, List.of(), String.join("\n", problems), "");
    }

    Backup copy(String name, SnapshotImport into) {
        for (var host : controlPlanes) {
            if (name.startsWith(Backup.nameOnHost(host.displayName(), ""))) {
                var snapshots = on(host);
                for (var snapshot : snapshots.list(cluster)) {
                    if (snapshot.name().equals(name)) {
                        return into.run(snapshot, sink -> snapshots.read(snapshot, sink));
                    }
                }
            }
        }
        throw FailureKind.USAGE.error(
                "find the backup",
                cluster,
                "no control plane of the manifest has a snapshot named " + name,
                "list the backups: kubeone-client backup list " + cluster);
    }

    private HostSnapshots on(HostConfig host) {
        return new HostSnapshots(host, hosts.session(host));
    }
}
