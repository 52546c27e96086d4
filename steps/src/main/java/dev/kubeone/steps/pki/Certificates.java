package dev.kubeone.steps.pki;

import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.steps.feature.Feature;
import dev.kubeone.steps.feature.HostPhase;
import dev.kubeone.steps.feature.OnHost;
import java.util.List;

/** The lifecycle of the control plane certificates. */
public final class Certificates extends Feature {
    public Certificates() {
        super(
                "certificates",
                DriftKind.certificates,
                "control plane certificates, renewed before they expire and valid for all API endpoint names");
    }

    @Override
    public List<OnHost> onHosts() {
        return List.of(
                new OnHost(HostPhase.TRUST, new RenewExpiredCertificates()),
                new OnHost(HostPhase.CONTROL_PLANE, new RenewCertificates()));
    }
}
