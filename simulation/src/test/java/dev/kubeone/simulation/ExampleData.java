package dev.kubeone.simulation;

import dev.kubeone.model.backup.Backup;
import dev.kubeone.model.digest.Sha256;
import dev.kubeone.steps.etcd.data.MemberData;
import dev.kubeone.steps.recover.Survivors;
import dev.kubeone.steps.restore.EncryptionChoice;
import dev.kubeone.steps.restore.Identity;
import dev.kubeone.steps.restore.Lineage;
import dev.kubeone.steps.restore.RestorePoint;
import dev.kubeone.steps.snapshots.BackupContents;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What a restore and a recovery read from etcd's data, which simulated hosts do not have. */
final class ExampleData {
    private static final Identity IDENTITY = new Identity(List.of("uid"), List.of("ca"), List.of("sa"), List.of());

    private ExampleData() {}

    static Survivors survivors() {
        return new Survivors(List.of(member(1)));
    }

    static RestorePoint restorePoint(StepHarness harness) {
        var snapshot = Backup.ofSnapshot("demo", "s1", "test")
                .kubernetesVersion("1.33.13")
                .sha256(Sha256.hex(""))
                .revision(50);
        var backup = harness.backups().keep(new BackupContents(snapshot.build(), "", Map.of()), sink -> {});
        return restorePoint(backup, List.of(member(1), member(2), member(3)), Optional.of(IDENTITY));
    }

    static RestorePoint restorePointForNewHosts() {
        var backup = Backup.ofSnapshot("demo", "b1", "")
                .kind(Backup.Kind.FULL)
                .kubernetesVersion("1.33.13")
                .endpoint("192.0.2.10:6443")
                .caHash("ca")
                .revision(50)
                .build();
        return restorePoint(backup, List.of(), Optional.empty());
    }

    private static RestorePoint restorePoint(Backup backup, List<MemberData> members, Optional<Identity> now) {
        var lineage = new Lineage(IDENTITY, now, now.isPresent(), Optional.empty());
        return new RestorePoint(
                backup,
                1,
                Optional.empty(),
                members,
                Optional.empty(),
                lineage,
                EncryptionChoice.DISABLED,
                Optional.empty());
    }

    private static MemberData member(int n) {
        var state = new MemberData.State("c1", "" + n, false, 90, 0, Map.of("1", "cp-1", "2", "cp-2", "3", "cp-3"));
        return new MemberData(
                "cp-" + n, 0, "cp-" + n, "https://192.0.2.1" + n + ":2380", Optional.of(state), "", List.of());
    }
}
