package dev.kubeone.lab.chain;

import dev.kubeone.lab.LabHosts;
import java.util.List;

/** One control plane and up to two worker nodes, for what needs no high availability. */
class SmallChainE2E extends Chain {
    @Override
    LabHosts hosts() {
        return LabHosts.ofChain("", 1, 2);
    }

    @Override
    List<Scenario> scenarios() {
        return List.of(
                new InstallOnUsedHost(),
                new ChangeProxy(),
                new ChangeSettings(),
                new RemoveSettings(),
                new RejectSettings(),
                new ReplaceOwnEncryptionKey(),
                new RestoreEtcdFile(),
                new MisleadProbes(),
                new ExpireCertificates(),
                new JoinBesideDeadWorker(),
                new DrainWithBudget(),
                new FailPatches(),
                new RemoveHostWithVolume(),
                new ResetUsedHost());
    }
}
