package dev.kubeone.lab.chain;

import dev.kubeone.lab.PlantedSecrets;
import dev.kubeone.lab.RestoredCluster;

/** Installs the current release with encrypted Secrets and a registry password, behind a load balancer that knows three spare addresses. */
final class InstallEncrypted extends Scenario {
    @Override
    void run() {
        cluster.balance(7);
        cluster.version(Chain.CURRENT);
        cluster.change(RestoredCluster.ENCRYPTION + PlantedSecrets.MANIFEST);

        apply();

        data().writeData();
    }
}
