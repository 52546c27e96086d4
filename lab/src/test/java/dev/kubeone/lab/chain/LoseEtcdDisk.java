package dev.kubeone.lab.chain;

/** The first member restarts without its data. It must not found a cluster, and joins again. */
final class LoseEtcdDisk extends Scenario {
    @Override
    void run() {
        availability.expectFailureOf(controlPlane(1));
        faults().loseEtcdDisk(controlPlane(1));
        faults().assertEtcdNeverServes(controlPlane(1));

        apply();
    }
}
