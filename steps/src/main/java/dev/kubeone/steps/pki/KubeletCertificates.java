package dev.kubeone.steps.pki;

import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.steps.feature.Feature;
import dev.kubeone.steps.feature.OnHost;
import dev.kubeone.steps.feature.Phase;
import java.util.List;

/** What each kubelet shows the API, and what it serves with. */
public final class KubeletCertificates extends Feature {
    public KubeletCertificates() {
        super(
                "kubelet-certificates",
                DriftKind.certificates,
                "certificates of the cluster that each kubelet asks and serves with");
    }

    /** A kubelet that the API does not know asks for no other certificate. */
    @Override
    public List<OnHost> onHosts() {
        return List.of(
                new OnHost(Phase.MEMBER, new RenewKubeletCertificate()),
                new OnHost(Phase.MEMBER, new ApproveServingCertificate()));
    }
}
