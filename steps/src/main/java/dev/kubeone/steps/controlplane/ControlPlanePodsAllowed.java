package dev.kubeone.steps.controlplane;

import dev.kubeone.model.plan.Blocker;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import java.util.List;

/**
 * kubeadm waits for the pods of each new component to show in the API. Where kube-system does not let them, it waits five
 * minutes and puts the old ones back.
 */
public final class ControlPlanePodsAllowed implements Guard {
    @Override
    public List<Blocker> blockers(ClusterView view) {
        var refusal = view.facts().api().safety().refusedPods();
        return refusal.isEmpty()
                ? List.of()
                : List.of(
                        blocker(
                                "",
                                "the API takes no pods of a control plane in kube-system: " + refusal,
                                "take out of kube-system what refuses them: a pod-security.kubernetes.io label, a quota, a policy"));
    }
}
