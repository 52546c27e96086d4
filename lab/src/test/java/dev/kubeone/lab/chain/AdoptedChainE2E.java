package dev.kubeone.lab.chain;

import dev.kubeone.lab.LabHosts;
import java.util.List;

/** An old, customized kubeadm cluster of one control plane and a worker node, which is adopted, upgraded and extended. */
class AdoptedChainE2E extends Chain {
    static final String OLD = "1.33.4";
    static final String NEXT = "1.34.3";

    @Override
    LabHosts hosts() {
        return LabHosts.ofChain("", 2, 1);
    }

    @Override
    List<Scenario> scenarios() {
        return List.of(
                new InstallWithKubeadm(),
                new MoveEtcdData(),
                new Adopt(),
                new EncryptSecretsAndBackUp(),
                new UpgradeAdopted(),
                new StopReboots(),
                new PatchNeglectedHost(),
                new RotateServiceAccountKey(),
                new AddControlPlane(),
                new RotateEncryptionKey(),
                new RestoreFirstBackup());
    }
}
