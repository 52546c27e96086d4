package dev.kubeone.steps.guards;

import dev.kubeone.model.plan.Blocker;
import dev.kubeone.steps.planning.ClusterView;
import dev.kubeone.steps.render.KubeadmConfig;
import java.util.ArrayList;
import java.util.List;

/** An upgrade writes kubeadm's configuration anew from the manifest: what people added to it is gone then. */
public final class KubeadmEditedByHand implements Guard {
    @Override
    public String name() {
        return "KubeadmEditedByHand";
    }

    @Override
    public List<Blocker> blockers(ClusterView view) {
        return List.of();
    }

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
