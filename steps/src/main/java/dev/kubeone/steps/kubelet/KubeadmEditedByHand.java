package dev.kubeone.steps.kubelet;

import dev.kubeone.steps.kubeadm.KubeadmConfig;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import java.util.ArrayList;
import java.util.List;

/** An upgrade writes kubeadm's configuration anew from the manifest: what people added to it is gone then. */
public final class KubeadmEditedByHand implements Guard {
    @Override
    public List<String> warnings(ClusterView view) {
        var lost = new ArrayList<>(view.facts().api().safety().kubeadmSettings());
        if (lost.isEmpty()) {
            return List.of();
        }
        lost.removeAll(new KubeadmConfig(view).settings());
        return lost.isEmpty()
                ? List.of()
                : List.of(
                        "kubeadm's configuration in the cluster has what the manifest does not ask for, and the upgrade"
                                + " takes it out: " + String.join(", ", lost)
                                + "; to keep names write them under apiEndpoint.alternativeNames, flags under"
                                + " controlPlaneComponents, settings of kubelets under "
                                + FilesEditedByHand.KUBELET_CURE);
    }
}
