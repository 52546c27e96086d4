package dev.kubeone.lab.chain;

import java.io.IOException;

/** A second control plane gets the owner's settings and files, and the keys that were created since the adoption. */
final class AddControlPlane extends Scenario {
    @Override
    void run() throws IOException {
        cluster.controlPlanes.add(hosts.controlPlane(2));

        apply();

        new OwnersSettings(lab, cluster).assertKept();
    }
}
