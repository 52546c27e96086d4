package dev.kubeone.steps.kubernetes.pods;

import java.util.List;
import java.util.Optional;

/** Manages small pods, one per node, whose network namespaces are used to run checks. */
public interface Probes {
    /** The name prefix of the pods in kube-system, followed by the node name. */
    String NAME = "kubeone-probe-";

    /**
     * Creates the node's pod if it does not exist.
     *
     * @return the pod's UID
     */
    String start(String node, String image);

    /** Why the pod of a node does not run, or empty if it does. */
    Optional<String> whyNotRunning(String node);

    void delete(String node);

    /**
     * Creates a pod on each node and a Service that targets DNS, and waits up to two and a half minutes for the pods.
     * A pod with an error gets 30 seconds after the kubelets have seen the pods. Several sets can exist at once. The
     * caller must close the set.
     */
    ProbeSet startOn(List<String> nodes, String image);

    /** Creates a new pod on the node and does not wait for it. The caller closes it. */
    PolicyProbe startForPolicy(String node, String image);
}
