package dev.kubeone.lab.chain;

/** A cluster is backed up and restored in place before its upgrade. */
final class RestoreOldRelease extends Scenario {
    @Override
    void run() {
        data().writeData();
        shown(0, "backup", "create");
        kubectl("delete secret before");
        shown(0, "restore", "latest", "-y");
        cluster.controlPlanes.forEach(data()::assertData);
        new OrderDatabase(this).assertIntact();
    }

    @Override
    boolean endsHealthy() {
        return false;
    }
}
