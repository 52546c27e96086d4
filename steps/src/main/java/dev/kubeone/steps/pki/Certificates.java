package dev.kubeone.steps.pki;

import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.steps.feature.Feature;
import dev.kubeone.steps.feature.OnHost;
import dev.kubeone.steps.feature.Phase;
import java.util.List;

/** The control plane's own certificates, from their first day to their last. */
public final class Certificates extends Feature {
    public Certificates() {
        super(
                "certificates",
                DriftKind.certificates,
                "certificates of the control plane that are renewed before they end, for all names of the API endpoint");
    }

    @Override
    public List<OnHost> onHosts() {
        return List.of(
                new OnHost(Phase.TRUST, new RenewExpiredCertificates()),
                new OnHost(Phase.CONTROL_PLANE, new RenewCertificates()));
    }
}
