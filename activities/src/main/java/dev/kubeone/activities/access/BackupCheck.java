package dev.kubeone.activities.access;

import dev.kubeone.model.backup.BackupStatus;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.threads.Daemons;
import dev.kubeone.steps.snapshots.BackupStore;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Lists a cluster's backups in the background, so that a store that does not respond cannot block a health check. */
final class BackupCheck implements AutoCloseable {

    private final FutureTask<BackupStatus> task;

    BackupCheck(BackupStore store, String cluster) {
        task = new FutureTask<>(() -> {
            try {
                return BackupStatus.of(store.list(cluster));
            } catch (OperatorException e) {
                return BackupStatus.unknown(e.failure().why());
            }
        });
        new Daemons("backup check").start(task);
    }

    BackupStatus result(Duration limit) throws InterruptedException {
        try {
            return task.get(limit.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            return BackupStatus.unknown("the store did not respond within " + limit.toSeconds() + " s");
        } catch (ExecutionException e) {
            return BackupStatus.unknown(String.valueOf(e.getCause()));
        }
    }

    @Override
    public void close() {
        task.cancel(true);
    }
}
