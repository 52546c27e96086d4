package dev.kubeone.steps.controlplane;

import dev.kubeone.model.plan.Blocker;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import java.util.List;

/**
 * kubeadm waits for the mirror pod of each new component to appear in the API. If kube-system rejects these pods,
 * kubeadm rolls back after five minutes.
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
                                "the API server rejects control plane pods in kube-system: " + refusal,
                                "remove the pod-security.kubernetes.io label, quota or policy that rejects them from kube-system"));
    }
}
