package dev.kubeone.lab.chain;

import dev.kubeone.testing.Tier;
import java.util.List;
import org.junit.jupiter.api.Tag;

/** Rotates the CAs of the README's cluster, which takes too long for a nightly chain. */
@Tag(Tier.RELEASE)
class CaRotationE2E extends EverydayChainE2E {
    @Override
    List<Scenario> scenarios() {
        return List.of(new InstallReadmeManifest(), new RotateCas());
    }

    @Override
    String name() {
        return "ca-rotation";
    }
}
