package dev.kubeone.steps.index;

import dev.kubeone.model.backup.Backup;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.plan.Blocker;
import dev.kubeone.model.plan.Loss;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.FormerCluster;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.record.ObservedRecord;
import dev.kubeone.steps.record.Standing;
import dev.kubeone.steps.snapshots.BackupStore;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Blocks the install of a cluster while one of that name has not been reset, and otherwise warns of what it has left. */
public final class EarlierCluster implements Guard {

    /**
     * @param newest the name of the newest backup of a cluster with the manifest's name; "" if the store cannot be read
     * @param note about that backup
     */
    public record Backups(String newest, String note) {

        /** Returns empty if there is no backup. */
        public static Optional<Backups> read(BackupStore store, String cluster) {
            try {
                return store.list(cluster).stream()
                        .filter(Backup::full)
                        .findFirst()
                        .map(backup -> new Backups(
                                backup.name(),
                                "this run creates an empty cluster, but " + cluster
                                        + " has a backup from "
                                        + Instant.ofEpochMilli(backup.takenAtMs())
                                                .truncatedTo(ChronoUnit.SECONDS)
                                        + "; to continue from it instead, run: kubeone-client restore " + backup.name()
                                        + " -m FILE"));
            } catch (OperatorException e) {
                return Optional.of(new Backups(
                        "",
                        "could not check for backups of " + cluster + ": "
                                + e.failure().why()));
            }
        }
    }

    @Override
    public List<Blocker> blockers(ClusterView view) {
        var observed = new ObservedRecord(view);
        // An install that has begun was admitted, or its hosts have the ID that it continues with.
        if (!observed.creates() || !observed.id().isEmpty() || view.accepts(Loss.cluster)) {
            return List.of();
        }
        var backup = view.inspected(Backups.class).map(Backups::newest).filter(name -> !name.isEmpty());
        return Standing.of(view).flatMap(standing -> trace(view, standing, backup)).stream()
                .map(trace -> blocker(
                        "",
                        "this run would install an empty cluster, but " + trace,
                        "to rebuild it from a backup, run kubeone-client restore " + backup.orElse("BACKUP")
                                + " -m FILE;"
                                + " to replace its hosts while it runs, kubeone-client apply --remove-hosts;"
                                + " to remove it, kubeone-client start-reset -m PREVIOUS_MANIFEST;"
                                + " if it is gone for good, add --accept-loss cluster"))
                .toList();
    }

    private static Optional<String> trace(ClusterView view, Standing standing, Optional<String> backup) {
        var name = view.manifest().name();
        var known = standing.known();
        if (!standing.unreadable().isEmpty()) {
            return Optional.of("could not check for an earlier cluster named " + name + ": " + standing.unreadable());
        }
        if (known.established()) {
            var hosts = known.controlPlanes().stream()
                    .flatMap(List::stream)
                    .map(HostConfig::displayName)
                    .distinct();
            return Optional.of("a cluster named " + name + " has not been reset; it last ran on "
                    + hosts.collect(Collectors.joining(", ")));
        }
        return backup.filter(any -> !known.reset() && known.record() == null)
                .map(newest ->
                        "a cluster named " + name + " has the backup " + newest + ", and no reset of it is known");
    }

    @Override
    public List<String> warnings(ClusterView view) {
        return view.toInitialise().isEmpty() || !blockers(view).isEmpty()
                ? List.of()
                : Stream.concat(hosts(view).stream(), view.inspected(Backups.class).map(Backups::note).stream())
                        .toList();
    }

    private static Optional<String> hosts(ClusterView view) {
        var former = view.facts().former();
        if (!former.unreachable().isEmpty()) {
            return Optional.of("could not check whether " + view.manifest().name()
                    + " still runs on its previous control planes, which are unreachable: "
                    + former.unreachable().stream().map(HostConfig::displayName).collect(Collectors.joining(", ")));
        }
        return Optional.of("this run creates a new cluster, because this worker knows no other control planes of "
                        + view.manifest().name() + "; " + FormerCluster.IF_OWN)
                .filter(any -> view.removesHosts() && former.controlPlanes().isEmpty());
    }
}
