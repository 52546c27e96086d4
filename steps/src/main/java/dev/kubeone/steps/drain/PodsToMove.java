package dev.kubeone.steps.drain;

import dev.kubeone.model.manifest.DrainPolicy;
import dev.kubeone.model.manifest.DrainPolicy.Pods;
import dev.kubeone.steps.kubernetes.pods.NodePod;
import dev.kubeone.steps.kubernetes.pods.Probes;
import java.util.ArrayList;
import java.util.List;

/**
 * The pods of a node, grouped by how a drain handles them.
 *
 * @param toAsk pods whose eviction has not been requested yet or was rejected
 * @param leaving terminating pods
 * @param forbidden pods that the policy forbids evicting
 * @param staying the number of static pods and DaemonSet pods, which would be recreated
 */
record PodsToMove(List<NodePod> toAsk, List<NodePod> leaving, List<NodePod> forbidden, int staying) {

    /** @param forced whether to ignore the policy's restrictions */
    static PodsToMove of(List<NodePod> pods, DrainPolicy policy, boolean forced) {
        var toAsk = new ArrayList<NodePod>();
        var leaving = new ArrayList<NodePod>();
        var forbidden = new ArrayList<NodePod>();
        var staying = 0;
        for (var pod : pods) {
            if (pod.mirror() || (pod.ownerKind().equals("DaemonSet") && !pod.finished())) {
                staying++;
            } else if (pod.ending().isPresent()) {
                // A finished pod remains only because of a finalizer, which its owner must handle.
                if (!pod.finished()) {
                    leaving.add(pod);
                }
            } else if (!forced && forbids(policy, pod)) {
                forbidden.add(pod);
            } else {
                toAsk.add(pod);
            }
        }
        return new PodsToMove(toAsk, leaving, forbidden, staying);
    }

    /** Finished pods can always be evicted. */
    private static boolean forbids(DrainPolicy policy, NodePod pod) {
        return !pod.finished()
                && !ours(pod)
                && ((policy.unmanaged() == Pods.refuse && unmanaged(pod))
                        || (policy.emptyDir() == Pods.refuse && pod.emptyDir()));
    }

    /** Matches network probe pods, which a canceled check may leave behind. */
    private static boolean ours(NodePod pod) {
        return pod.namespace().equals("kube-system") && pod.name().startsWith(Probes.NAME);
    }

    /** Whether the pod is a running user pod that no controller would recreate. */
    static boolean irreplaceable(NodePod pod) {
        return unmanaged(pod) && !pod.finished() && !ours(pod);
    }

    static boolean unmanaged(NodePod pod) {
        return pod.owner().isEmpty();
    }

    boolean none() {
        return toAsk.isEmpty() && leaving.isEmpty() && forbidden.isEmpty();
    }
}
