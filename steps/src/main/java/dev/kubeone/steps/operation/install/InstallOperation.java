package dev.kubeone.steps.operation.install;

import dev.kubeone.steps.encryption.EncryptionSwitch;
import dev.kubeone.steps.etcd.EtcdCheck;
import dev.kubeone.steps.index.Guards;
import dev.kubeone.steps.losses.LostSettings;
import dev.kubeone.steps.losses.NewerComponents;
import dev.kubeone.steps.network.NetworkGuards;
import dev.kubeone.steps.nodes.IdentityGuards;
import dev.kubeone.steps.nodes.Quarantine;
import dev.kubeone.steps.operation.Operation;
import dev.kubeone.steps.operation.Phase;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.repair.RepairFirst;
import dev.kubeone.steps.versions.VersionGuards;
import java.util.List;
import java.util.stream.Stream;

/** Creates a cluster, or finishes creating it at its current version. */
public final class InstallOperation implements Operation {
    @Override
    public List<Guard> guards(ClusterView view) {
        return guards(new VersionGuards.SameVersion(), new RepairFirst());
    }

    @Override
    public Phase phases() {
        return InstallPhases.all();
    }

    @Override
    public Quarantine quarantine(ClusterView view) {
        return view.toInitialise().isEmpty() && !view.joining().isEmpty()
                ? Quarantine.ofUnreachable(view)
                : Quarantine.none(view);
    }

    /** The guards for adding hosts, preceded by others. */
    public static List<Guard> guards(Guard... first) {
        var own = Stream.of(
                new IdentityGuards.RenamedHosts(false),
                EtcdCheck.ETCD.alarm(),
                new NetworkGuards.PodNetworkPlanned(),
                new EncryptionSwitch(false),
                new LostSettings(LostSettings.Extent.DIFFERING),
                new NewerComponents(true));
        return Guards.toInstall(true, Stream.concat(Stream.of(first), own).toArray(Guard[]::new));
    }
}
