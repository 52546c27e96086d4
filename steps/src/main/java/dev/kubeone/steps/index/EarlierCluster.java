package dev.kubeone.steps.index;

import dev.kubeone.model.backup.Backup;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.FormerCluster;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.snapshots.BackupStore;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Warns that a run initializes a cluster although one of that name has existed. */
public final class EarlierCluster implements Guard {

    /** @param note about the newest backup of a cluster with the manifest's name */
    public record Backups(String note) {

        /** Returns empty if there is no backup. A store that cannot be read does not block an install. */
        public static Optional<Backups> read(BackupStore store, String cluster) {
            try {
                return store.list(cluster).stream()
                        .filter(Backup::full)
                        .findFirst()
                        .map(backup -> new Backups("this run creates an empty cluster, but " + cluster
                                + " has a backup from "
                                + Instant.ofEpochMilli(backup.takenAtMs()).truncatedTo(ChronoUnit.SECONDS)
                                + "; to continue from it instead, run: kubeone-client restore " + backup.name()
                                + " -m FILE"));
            } catch (OperatorException e) {
                return Optional.of(new Backups("could not check for backups of " + cluster + ": "
                        + e.failure().why()));
            }
        }
    }

    @Override
    public List<String> warnings(ClusterView view) {
        return view.toInitialise().isEmpty()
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
        return Optional.of("this run creates a new cluster, because no retained run of "
                        + view.manifest().name() + " has other control planes; " + FormerCluster.IF_OWN)
                .filter(any -> view.removesHosts() && former.controlPlanes().isEmpty());
    }
}
