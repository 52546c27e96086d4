package dev.kubeone.steps.pki;

import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.steps.feature.Feature;
import dev.kubeone.steps.feature.HostPhase;
import dev.kubeone.steps.feature.OnHost;
import java.util.List;

/** The client and serving certificates of each kubelet. */
public final class KubeletCertificates extends Feature {
    public KubeletCertificates() {
        super(
                "kubelet-certificates",
                DriftKind.certificates,
                "kubelet client and serving certificates signed by the cluster CA");
    }

    /** The client certificate is first, because the kubelet needs it to request a serving certificate. */
    @Override
    public List<OnHost> onHosts() {
        return List.of(
                new OnHost(HostPhase.MEMBER, new RenewKubeletCertificate()),
                new OnHost(HostPhase.MEMBER, new ApproveServingCertificate()));
    }
}
