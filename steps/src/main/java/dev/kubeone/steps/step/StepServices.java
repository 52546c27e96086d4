package dev.kubeone.steps.step;

import dev.kubeone.hosts.Hosts;
import dev.kubeone.steps.addons.objects.Components;
import dev.kubeone.steps.kubernetes.ClusterApis;
import dev.kubeone.steps.secrets.Secrets;
import dev.kubeone.steps.snapshots.BackupStore;
import dev.kubeone.steps.snapshots.BareSnapshots;
import dev.kubeone.steps.snapshots.SnapshotStore;

/** The services that a worker provides to its steps. */
public record StepServices(
        Hosts hosts,
        ClusterApis apis,
        SnapshotStore snapshots,
        Secrets secrets,
        WebProbe web,
        Components components,
        BackupStore backups) {

    /** Without a key for archives, only the bare snapshots are available as backups. */
    public StepServices(
            Hosts hosts,
            ClusterApis apis,
            SnapshotStore snapshots,
            Secrets secrets,
            WebProbe web,
            Components components) {
        this(hosts, apis, snapshots, secrets, web, components, new BareSnapshots(snapshots));
    }
}
