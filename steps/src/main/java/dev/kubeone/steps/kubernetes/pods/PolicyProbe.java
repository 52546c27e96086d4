package dev.kubeone.steps.kubernetes.pods;

import java.util.List;
import java.util.Optional;

/** A pod that exists for one check of network policies. No other pod is selected by its policy. */
public interface PolicyProbe extends AutoCloseable {

    String uid();

    /** Why the pod does not run, or empty if it does. */
    Optional<String> whyNotRunning();

    /** Names of other NetworkPolicies that allow egress from the pod. Policies add up, so these override a deny policy. */
    List<String> allowedBy();

    /** Creates a NetworkPolicy that denies all egress from the pod. */
    void deny();

    /** Deletes that policy. */
    void allow();

    /** Deletes the pod and its policy. */
    @Override
    void close();
}
