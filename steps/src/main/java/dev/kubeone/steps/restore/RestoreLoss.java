package dev.kubeone.steps.restore;

import dev.kubeone.catalog.releases.KubernetesReleases;
import dev.kubeone.model.backup.Backup;
import dev.kubeone.model.plan.Count;
import dev.kubeone.steps.backup.BackupSource;
import dev.kubeone.steps.etcd.EtcdCheck;
import dev.kubeone.steps.etcd.data.MemberData;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Describes the age of the backup and what a restore loses. */
public final class RestoreLoss implements Guard {

    private static final int NAMED = 8;
    private static final int LISTED = 40;

    @Override
    public List<String> warnings(ClusterView view) {
        return RestorePoint.of(view).map(point -> warnings(view, point)).orElse(List.of());
    }

    private static List<String> warnings(ClusterView view, RestorePoint point) {
        var backup = point.backup();
        var warnings = new ArrayList<String>();
        warnings.add("backup " + backup.name() + " (Kubernetes " + backup.kubernetesVersion() + ") is "
                + age(Duration.ofMillis(point.requestedAtMs() - backup.takenAtMs()))
                + " old; every change to the cluster's objects after "
                + Instant.ofEpochSecond(backup.takenAtMs() / 1000)
                + " is lost, and deleted objects return; the contents of volumes are not restored");
        if (!view.manifest().dynamicWorkers().isEmpty()) {
            warnings.add(
                    "machines created after the backup become unknown to the cluster; delete them at the provider");
        }
        if (point.objects().isEmpty()) {
            warnings.add("could not check the snapshot's Nodes and encryption keys: its format is unknown");
        }
        if (backup.full() && point.manifest().isEmpty()) {
            warnings.add("could not read the manifest in the backup, so its subnets were not compared");
        }
        if (RestorePoint.inPlace(view).isEmpty()) {
            warnings.add("the old control planes must stay off, because they have the same CA");
            if (otherEndpoint(view, backup)) {
                warnings.add("the API endpoint was " + backup.endpoint()
                        + "; kubeconfigs and machines that use it must be replaced");
            }
            return warnings;
        }
        keptVersion(view, backup).ifPresent(warnings::add);
        if (point.members().stream().noneMatch(MemberData::responds)) {
            warnings.add(
                    "no etcd member responds, so the current state is not backed up; its data directories are kept");
        }
        var names = point.members().stream().map(MemberData::name).toList();
        view.controlPlanes().stream()
                .flatMap(host -> EtcdCheck.ETCD.of(host).members().stream())
                .filter(EtcdCheck.Member::votes)
                .map(EtcdCheck.Member::name)
                .filter(name -> !name.isEmpty() && !names.contains(name))
                .distinct()
                .sorted()
                .forEach(name -> warnings.add("the etcd member " + name
                        + " is not restored or stopped; keep its host off until it is reset"));
        if (otherEndpoint(view, backup)) {
            warnings.add("the API endpoint was " + backup.endpoint()
                    + "; kube-proxy and joining nodes keep the current one");
        }
        for (var host : view.hosts()) {
            if (!host.facts().reachable()) {
                warnings.add(host.name() + " is unreachable; restart its kubelet when it returns");
            } else if (!host.member()) {
                warnings.add(host.name() + " is not a node; run kubeone-client apply afterward to join it");
            }
        }
        return warnings;
    }

    private static boolean otherEndpoint(ClusterView view, Backup backup) {
        return !List.of("", BackupSource.endpoint(view.manifest())).contains(backup.endpoint());
    }

    private static Optional<String> keptVersion(ClusterView view, Backup backup) {
        var old = backup.kubernetesVersion();
        var wayBack = KubernetesReleases.bundled().isUpgradeOnly(old)
                ? old + " cannot be installed again"
                : backup.full()
                        ? "to return to " + old
                                + ", run kubeone-client start-reset --remove-binaries, set versions.kubernetes to "
                                + old
                                + " and restore this backup"
                        : "a return to " + old + " needs a full backup of that version, because this snapshot cannot be"
                                + " restored after a reset";
        return RestorePoint.inPlace(view).stream()
                .map(host -> host.facts().components().version("kube-apiserver"))
                .filter(running -> !running.isEmpty() && !old.isEmpty() && !running.equals(old))
                .findFirst()
                .map(running -> "the cluster stays at Kubernetes " + running
                        + ", because a restore in place replaces only its data; " + wayBack);
    }

    /** The objects that were written since the backup. This changes constantly in a running cluster. */
    public static Optional<String> objects(ClusterView view) {
        return RestorePoint.of(view).flatMap(RestorePoint::changes).map(changes -> {
            var created = changes.created();
            var named = String.join(", ", created.subList(0, Math.min(NAMED, created.size())));
            return "the restore deletes " + (changes.more() ? "at least " : "")
                    + Count.of(created.size(), "newer object")
                    + (created.isEmpty() ? "" : " (" + named + (created.size() > NAMED ? ", …)" : ")"))
                    + " and reverts " + Count.of(changes.modified(), "modified object");
        });
    }

    static String listed(List<String> names) {
        return String.join(", ", names.subList(0, Math.min(LISTED, names.size())))
                + (names.size() > LISTED ? " and " + (names.size() - LISTED) + " more" : "");
    }

    private static String age(Duration age) {
        if (age.toMinutes() < 1) {
            return "less than a minute";
        }
        if (age.toHours() < 2) {
            return Count.of(age.toMinutes(), "minute");
        }
        return age.toDays() < 2 ? Count.of(age.toHours(), "hour") : Count.of(age.toDays(), "day");
    }
}
