package dev.kubeone.steps.kubernetes.pods;

import java.util.List;
import java.util.Optional;

/** Small pods, one a node, from whose network namespaces checks are run. */
public interface Probes {
    /** What their names in kube-system begin with; the node's follows. */
    String NAME = "kubeone-probe-";

    /**
     * Starts the pod of a node if it is not there yet.
     *
     * @return its uid
     */
    String start(String node, String image);

    /** Why the pod of a node does not run, or empty if it does. */
    Optional<String> whyNotRunning(String node);

    void delete(String node);

    /**
     * Creates a new pod on each of these nodes and a new Service in front of DNS, and waits for the pods, half a minute at most.
     * Several sets may exist at a time. The caller closes it.
     */
    ProbeSet startOn(List<String> nodes, String image);

    /** Creates a new pod on the node and does not wait for it. The caller closes it. */
    PolicyProbe startForPolicy(String node, String image);
}
