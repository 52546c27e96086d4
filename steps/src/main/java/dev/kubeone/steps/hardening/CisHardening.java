package dev.kubeone.steps.hardening;

import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.steps.feature.Feature;
import dev.kubeone.steps.feature.HostPhase;
import dev.kubeone.steps.feature.OnHost;
import java.util.List;

/** The host part of {@code features.cisHardening}. The API server's part is in its own features. */
public final class CisHardening extends Feature {
    public CisHardening() {
        super("cis-hardening", DriftKind.files, "the file modes and ownership of the CIS benchmark, if enabled");
    }

    @Override
    public List<OnHost> onHosts() {
        return List.of(new OnHost(HostPhase.MEMBER, new HardenHost()));
    }
}
