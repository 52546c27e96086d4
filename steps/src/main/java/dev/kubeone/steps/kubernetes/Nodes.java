package dev.kubeone.steps.kubernetes;

import dev.kubeone.model.manifest.Taint;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Node objects. */
public interface Nodes {

    /**
     * Sets labels and annotations (an empty value with a key that ends in "-" removes) and, unless null, these taints;
     * of the others only {@link ManagedTaints ours} go.
     *
     * @return whether anything changed
     */
    boolean setMetadata(
            String node, Map<String, String> labels, Map<String, String> annotations, @Nullable List<Taint> taints);

    /**
     * Deletes a Node object.
     *
     * @return whether it was there
     */
    boolean remove(String node);

    /**
     * Nodes whose kubelets have gone silent, with the time of their last sign of life: those that pods of a node could go to, and
     * those that run other pods of its workloads. Kubernetes calls a node Ready for 50 seconds after that, and moves its pods
     * after 5 minutes more.
     *
     * @param longest those that are silent for longer are left out
     */
    Map<String, Instant> silentBeside(String node, Duration longest);

    /** Why a node is not Ready, or empty if it is. */
    Optional<String> whyNotReady(String node);

    /**
     * Lets the cluster sign the certificate that a node's kubelet asks to serve with.
     *
     * @param names and addresses of the node's host; a request for anything else is refused with an {@code OperatorException}
     *     of kind MANIFEST
     */
    ServingCertificate approveServing(String node, Set<String> names);

    /**
     * Closes a node for new pods and notes on it who did and when this drain began. Twice is the same as once.
     *
     * @param drain the same for every attempt of one drain
     */
    Cordon cordon(String node, String drain);

    /**
     * Opens a node again if {@link #cordon} closed it, and takes the notes away.
     *
     * @return whether it was opened
     */
    boolean uncordon(String node);

    /** Takes away the note of when a drain began, so that the next one's clocks start over; the node stays closed. */
    void forgetDrain(String node);
}
