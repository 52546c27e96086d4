package dev.kubeone.lab.chain;

import dev.kubeone.lab.LabHosts;
import java.util.List;

/** The README's cluster: three control planes behind a virtual IP, a worker node and the default components. */
class EverydayChainE2E extends Chain {
    @Override
    LabHosts hosts() {
        return LabHosts.ofChain("", 3, 1);
    }

    @Override
    List<Scenario> scenarios() {
        return List.of(
                new InstallReadmeManifest(),
                new ConnectPods(),
                new RenewWithoutWorker(),
                new RestoreHostSnapshot(),
                new HangEtcdMember(),
                new SlowDownApiServer(),
                new RestartKubeletWithoutEtcd(),
                new CutPowerOfVirtualIp(),
                new PatchHosts(),
                new ShareWithColleague(),
                new ChangeNetwork());
    }

    @Override
    String remark() {
        return InstallReadmeManifest.mirrorHasCanal(hosts())
                ? "with Canal"
                : "with flannel, because the mirror lacks Canal's images";
    }
}
