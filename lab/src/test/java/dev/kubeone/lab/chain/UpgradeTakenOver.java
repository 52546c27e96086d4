package dev.kubeone.lab.chain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.lab.UpgradedCluster;

/** The next release keeps what KubeOne's manifest has set up. */
final class UpgradeTakenOver extends Scenario {
    @Override
    void run() {
        cluster.version(AdoptedChainE2E.NEXT);

        try (var launcher =
                lab.startLauncher("apply", "-y", "-m", cluster.manifest().toString())) {
            var output = finish(launcher).mustSucceed().output();
            System.out.println(output);
            assertThat(output).doesNotContain("ipher", "found on the host");
        }

        UpgradedCluster.assertEveryHostAt(lab, AdoptedChainE2E.NEXT, cluster.controlPlanes, cluster.workers);
        KubeOneFeatures.assertKept(this);
    }
}
