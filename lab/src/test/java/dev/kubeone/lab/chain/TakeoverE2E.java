package dev.kubeone.lab.chain;

import dev.kubeone.lab.LabHosts;
import dev.kubeone.lab.OriginalKubeOne;
import dev.kubeone.testing.Tier;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;

/** Takes over a cluster that KubeOne itself has installed, and operates it. */
@Tag(Tier.RELEASE)
@EnabledIfEnvironmentVariable(
        named = OriginalKubeOne.VARIABLE,
        matches = ".+",
        disabledReason = "needs a KubeOne binary")
class TakeoverE2E extends Chain {
    @Override
    LabHosts hosts() {
        return LabHosts.ofChain("", 3, 1);
    }

    @Override
    List<Scenario> scenarios() {
        return List.of(
                new InstallWithKubeOne(),
                new TakeOver(),
                new UpgradeTakenOver(),
                new RotateEncryptionKey(),
                new BackUpTakenOver(),
                new RejectControlPlaneSettings());
    }

    @Override
    String name() {
        return "takeover";
    }
}
