package dev.kubeone.steps.pki;

import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.steps.feature.Feature;
import dev.kubeone.steps.feature.OnHost;
import dev.kubeone.steps.feature.Phase;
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
                new OnHost(Phase.MEMBER, new RenewKubeletCertificate()),
                new OnHost(Phase.MEMBER, new ApproveServingCertificate()));
    }
}
