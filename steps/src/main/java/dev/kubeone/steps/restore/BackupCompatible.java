package dev.kubeone.steps.restore;

import dev.kubeone.catalog.releases.KubernetesReleases;
import dev.kubeone.catalog.releases.KubernetesVersion;
import dev.kubeone.model.backup.Backup;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.plan.Blocker;
import dev.kubeone.steps.apiserver.Encryption;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.Problem;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks that the control planes can run the backup's data. */
public final class BackupCompatible implements Guard {

    @Override
    public List<Blocker> blockers(ClusterView view) {
        return RestorePoint.of(view).stream()
                .flatMap(point -> Stream.of(
                        complete(view, point.backup()),
                        version(view, point.backup()),
                        encryption(view, point),
                        networks(view, point)))
                .flatMap(Optional::stream)
                .map(problem -> blocker("", problem))
                .toList();
    }

    private static Optional<Problem> complete(ClusterView view, Backup backup) {
        return backup.full() || !RestorePoint.inPlace(view).isEmpty()
                ? Optional.empty()
                : Problem.of(
                        backup.name()
                                + " is only an etcd snapshot, and no control plane has the cluster's CAs and keys",
                        "choose a full backup: kubeone-client backup list " + backup.cluster());
    }

    /** An API server reads the data of its own minor release and, as in an upgrade, of the previous one. */
    private static Optional<Problem> version(ClusterView view, Backup backup) {
        var hosts = RestorePoint.inPlace(view);
        var targets = hosts.isEmpty()
                ? List.of(view.version())
                : hosts.stream()
                        .map(host -> host.facts().components().version("kube-apiserver"))
                        .toList();
        var taken = KubernetesVersion.parse(backup.kubernetesVersion());
        for (var target : targets) {
            var runs = KubernetesVersion.parse(target);
            if (taken.isEmpty() || runs.isEmpty()) {
                return Problem.of(
                        "could not check the versions: the backup has \"" + backup.kubernetesVersion()
                                + "\" and the control plane has \"" + target + "\"",
                        "check the image in /etc/kubernetes/manifests/kube-apiserver.yaml, or choose another backup");
            }
            var ahead = runs.get().minorsAheadOf(taken.get());
            if (ahead < 0 || ahead > 1) {
                return Problem.of(
                        "the backup is from Kubernetes " + taken.get() + ", which " + target + " cannot run",
                        otherVersion(backup, !hosts.isEmpty()));
            }
        }
        return Optional.empty();
    }

    private static String otherVersion(Backup backup, boolean inPlace) {
        var version = backup.kubernetesVersion();
        if (KubernetesReleases.bundled().isUpgradeOnly(version)) {
            return "choose a newer backup; Kubernetes " + version + " cannot be installed";
        }
        return (inPlace ? "choose another backup, or run kubeone-client start-reset and " : "")
                + "set versions.kubernetes to " + version;
    }

    private static Optional<Problem> encryption(ClusterView view, RestorePoint point) {
        var inPlace = !RestorePoint.inPlace(view).isEmpty();
        var encrypted = point.encrypted();
        var wanted = Encryption.wanted(view.manifest());
        if (encrypted && !(inPlace ? point.encryption().enabled() : wanted)) {
            return Problem.of(
                    "the backup's Secrets are encrypted, but encryption is disabled",
                    "set features.encryptionProviders.enable to true"
                            + (inPlace ? " and run kubeone-client apply first" : ""));
        }
        if (!point.encryption().missing().isEmpty()) {
            return Problem.of(
                    "the snapshot is encrypted with "
                            + String.join(" and ", point.encryption().missing())
                            + ", which no current or retired configuration on the control planes can decrypt",
                    "choose a full backup, or copy the configuration of that time to /etc/kubernetes/pki/kubeone/encryption-until-0.yaml on a control plane");
        }
        if (inPlace && point.plainSecrets() && !point.encryption().readsPlain()) {
            return Problem.of(
                    "the backup's Secrets are not encrypted, and the encryption configuration has no identity provider to read them",
                    "add identity as its last provider and run kubeone-client apply first");
        }
        return !inPlace && point.backup().full() && !encrypted && wanted
                ? Problem.of(
                        "the backup's Secrets are not encrypted, but the manifest enables encryption",
                        "restore with features.encryptionProviders.enable set to false, then enable it with kubeone-client apply")
                : Optional.empty();
    }

    /** Nodes and Services in the backup have addresses in its subnets. */
    private static Optional<Problem> networks(ClusterView view, RestorePoint point) {
        var wanted = subnets(view.manifest());
        var network = view.manifest().clusterNetwork();
        return point.manifest()
                .filter(then -> !network.growsFrom(then.clusterNetwork().podSubnets())
                        || !network.serviceSubnet().equals(then.clusterNetwork().serviceSubnet()))
                .map(BackupCompatible::subnets)
                .filter(was -> !was.equals(wanted))
                .map(was -> new Problem(
                        "the backup has " + was + ", but the manifest has " + wanted,
                        "set clusterNetwork as in the backup"));
    }

    private static String subnets(KubeOneCluster manifest) {
        var network = manifest.clusterNetwork();
        return "podSubnet " + network.podSubnet() + " and serviceSubnet " + network.serviceSubnet();
    }
}
