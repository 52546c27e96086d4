package dev.kubeone.steps.kubernetes;

import dev.kubeone.model.facts.ApiFacts.NodeFacts;
import dev.kubeone.model.manifest.Taint;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Node objects. */
public interface Nodes {

    /**
     * Sets labels, annotations and, unless null, taints. A key that ends in "-" with an empty value removes the entry.
     * Only {@link ManagedTaints managed} taints are removed.
     *
     * @return whether anything changed
     */
    boolean setMetadata(
            String node, Map<String, String> labels, Map<String, String> annotations, @Nullable List<Taint> taints);

    /**
     * Deletes a Node object and its DaemonSet pods. No drain removes those, and Services would send them requests until Kubernetes collects them.
     *
     * @return whether it existed
     */
    boolean remove(String node);

    Set<String> names();

    /**
     * Returns the last heartbeat of each node that stopped reporting and could receive this node's pods or runs other
     * pods of its workloads. Kubernetes reports such a node as Ready for 50 seconds and evicts its pods 5 minutes
     * later.
     *
     * @param longest nodes whose last heartbeat is older than this are omitted
     */
    Map<String, Instant> silentBeside(String node, Duration longest);

    /** Watches a node until it meets the condition, at most for the limit. Returns its state then, if it exists. */
    Optional<NodeFacts> watch(String node, Predicate<NodeFacts> condition, Duration limit);

    /** Why a node is not Ready, or empty if it is. */
    Optional<String> whyNotReady(String node);

    /**
     * Approves the serving certificate request of a node's kubelet.
     *
     * @param names the host's names and addresses; a request for any other name causes an {@code OperatorException} of
     *     kind MANIFEST
     */
    ServingCertificate approveServing(String node, Set<String> names);

    /**
     * Cordons a node and annotates it with the drain's ID and start time. Idempotent.
     *
     * @param drain an ID that is stable across attempts
     */
    Cordon cordon(String node, String drain);

    /**
     * Uncordons a node if {@link #cordon} cordoned it, and removes the annotations.
     *
     * @return whether it was uncordoned
     */
    boolean uncordon(String node);

    /** Removes the drain annotation so that the next drain restarts its timers. The node remains cordoned. */
    void forgetDrain(String node);
}
