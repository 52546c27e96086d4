package dev.kubeone.lab.chain;

import dev.kubeone.lab.PlantedSecrets;
import dev.kubeone.lab.RestoredCluster;

/** Installs the current release with encrypted Secrets and a registry password, behind a load balancer that knows a spare address. */
final class InstallEncrypted extends Scenario {
    @Override
    void run() {
        cluster.balance(5);
        cluster.version(Chain.CURRENT);
        cluster.change(RestoredCluster.ENCRYPTION + PlantedSecrets.MANIFEST);

        apply();

        data().writeData();
    }
}
