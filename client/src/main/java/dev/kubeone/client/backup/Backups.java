package dev.kubeone.client.backup;

import dev.kubeone.client.run.BackupRequests;
import dev.kubeone.client.run.WorkerKeys;
import dev.kubeone.client.server.Server;
import dev.kubeone.model.backup.Backup;
import dev.kubeone.model.backup.BackupRequest;
import dev.kubeone.model.backup.BackupRequest.Action;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.manifest.KubeOneCluster;
import java.util.List;
import java.util.function.Consumer;

/** Finds a cluster's backups, and sets who can decrypt the next ones. */
public final class Backups {
    private static final String LATEST = "latest";

    private final Server server;
    private final BackupRequests requests;

    public Backups(Server server) {
        this.server = server;
        this.requests = new BackupRequests(server);
    }

    /**
     * Ensures that an operator's key can decrypt the cluster's next backups.
     *
     * @param given public keys that replace the current ones; if empty and there are none, {@code key} is used
     */
    public void ensureRecipients(
            KubeOneCluster manifest, List<String> given, BackupKeyFile key, Consumer<String> notice) {
        var cluster = manifest.name();
        var named = manifest.backupRecipients();
        if (!given.isEmpty() && !named.isEmpty()) {
            throw FailureKind.USAGE.error(
                    "set the recipients of backups",
                    cluster,
                    "the manifest names them in backupRecipients",
                    "change that field instead of passing --recipient, then run kubeone-client apply");
        }
        // Fails quickly if there is no worker, whereas a request with a manifest may take hours.
        WorkerKeys.ask(server);
        var current = requests.send(BackupRequest.of(Action.LIST, manifest, "", List.of()))
                .recipients();
        if (current.isEmpty() && !named.isEmpty()) {
            setRecipients(manifest, named);
            return;
        }
        if (given.isEmpty() && key.named() && !current.isEmpty()) {
            if (key.recipients().stream().noneMatch(current::contains)) {
                throw FailureKind.CREDENTIALS.error(
                        "check the backup key",
                        cluster,
                        key.path() + " cannot decrypt this cluster's backups",
                        "use the cluster's key, or replace it: --recipient "
                                + key.keys().get(0).recipient());
            }
        } else if (given.isEmpty() && current.isEmpty()) {
            key.generateIfMissing();
            setRecipients(manifest, key.recipients());
            notice.accept(key.reminder());
        } else if (!given.isEmpty() && !given.equals(current)) {
            setRecipients(manifest, given);
            notice.accept("New backups are encrypted for " + String.join(", ", given) + ".");
        }
    }

    private void setRecipients(KubeOneCluster manifest, List<String> recipients) {
        requests.send(BackupRequest.of(Action.SET_RECIPIENTS, manifest, "", recipients));
    }

    /** The worker decides which backups latest may select. */
    private List<Backup> candidates(String cluster, String name) {
        return requests.send(BackupRequest.of(Action.LIST, cluster, name, List.of()))
                .backups();
    }

    /** Like {@link #find}, but latest selects only a full backup. */
    public Backup archive(String cluster, String name) {
        if (!name.equals(LATEST)) {
            return find(cluster, name);
        }
        return candidates(cluster, LATEST).stream()
                .filter(Backup::full)
                .findFirst()
                .orElseThrow(() -> FailureKind.USAGE.error(
                        "find the backup",
                        cluster,
                        "the cluster has no full backup, and a bare snapshot is downloaded only by its name",
                        "create one: kubeone-client backup create " + cluster));
    }

    /** @param name a name, or latest */
    public Backup find(String cluster, String name) {
        return candidates(cluster, name).stream()
                .filter(backup -> name.equals(LATEST) || backup.name().equals(name))
                .findFirst()
                .orElseThrow(() -> FailureKind.USAGE.error(
                        "find the backup",
                        cluster,
                        name.equals(LATEST) ? "the cluster has no backups" : "there is no backup named " + name,
                        "list the backups: kubeone-client backup list " + cluster));
    }
}
