package dev.kubeone.lab.chain;

import dev.kubeone.lab.LabHosts;
import java.util.List;

/** Three control planes behind a load balancer and a worker node, which lose ever more until only a backup is left. */
class RecoveryChainE2E extends Chain {
    @Override
    LabHosts hosts() {
        return LabHosts.ofChain("", 3, 1);
    }

    @Override
    List<Scenario> scenarios() {
        return List.of(
                new InstallEncrypted(),
                new LoseEtcdDisk(),
                new ReplaceAllHosts(),
                new RestoreInPlace(),
                new RecoverQuorum(),
                new ExportBackup(),
                new CollectSupportBundle(),
                new ResetWithDeadHosts(),
                new RebuildOnNewHosts());
    }
}
