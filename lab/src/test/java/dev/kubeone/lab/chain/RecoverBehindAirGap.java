package dev.kubeone.lab.chain;

/** A control plane that has lost its etcd data is repaired, and a backup is restored, without a download. */
final class RecoverBehindAirGap extends Scenario {

    @Override
    void run() {
        availability.expectFailureOf(controlPlane(2));
        faults().loseEtcdDisk(controlPlane(2));
        apply();

        data().writeData();
        succeed("backup", "create");
        data().diverge();
        availability.expectOutage();
        invariants.announceRestoreOf(invariants.backups().get(0));
        succeed("restore", "-y", "latest");

        data().assertRestored();
        new OfflineSite(lab, cluster).assertNothingWasDownloaded();
    }
}
