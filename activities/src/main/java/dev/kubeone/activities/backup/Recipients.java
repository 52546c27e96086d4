package dev.kubeone.activities.backup;

import dev.kubeone.activities.record.KnownClusters;
import dev.kubeone.model.backup.BackupRequest;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.record.ClusterRecord;
import dev.kubeone.steps.record.ClusterHosts;
import dev.kubeone.steps.record.HostRecords;
import dev.kubeone.steps.record.MarkFiles;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The operators' keys for a cluster's backups. They are in its record, or in the store until it has one. */
record Recipients(EncryptedBackups store, KnownClusters clusters) {
    private static final String SET = BackupRequest.Action.SET_RECIPIENTS.what();

    /** Returns them as the worker last saw them. */
    List<String> known(String cluster) {
        return with(clusters.record(cluster), cluster);
    }

    /** Returns them as the control planes have them now, because another operator may have set them. */
    List<String> current(KubeOneCluster manifest) {
        var record = clusters.on(
                manifest,
                "read the recipients of backups",
                hosts -> files(manifest, hosts)
                        .read(hosts.confirmed(
                                "read the recipients of backups",
                                manifest.controlPlane().hosts())));
        record.ifPresent(found -> clusters.refreshRecipients(manifest.name(), found));
        return with(record.or(() -> clusters.record(manifest.name())), manifest.name());
    }

    void set(KubeOneCluster manifest, List<String> keys) {
        var cluster = manifest.name();
        var record = clusters.on(
                manifest,
                SET,
                hosts -> files(manifest, hosts)
                        .change(manifest.controlPlane().hosts(), current -> current.withRecipients(keys)));
        store.setRecipients(cluster, record.isPresent() ? List.of() : keys);
        record.ifPresent(changed -> clusters.refreshRecipients(cluster, changed));
        store.share(cluster, keys);
    }

    private static HostRecords files(KubeOneCluster manifest, ClusterHosts hosts) {
        return new HostRecords(MarkFiles.on(hosts, manifest.name()));
    }

    private List<String> with(Optional<ClusterRecord> record, String cluster) {
        return Stream.concat(
                        record.stream().flatMap(found -> found.recipients().stream()),
                        store.recipients(cluster).stream())
                .distinct()
                .toList();
    }
}
