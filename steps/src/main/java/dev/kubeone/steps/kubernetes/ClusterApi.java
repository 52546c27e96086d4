package dev.kubeone.steps.kubernetes;

import dev.kubeone.model.facts.ApiFacts;
import dev.kubeone.steps.kubernetes.machines.Machines;
import dev.kubeone.steps.kubernetes.pods.Drains;
import dev.kubeone.steps.kubernetes.pods.GateJobs;
import dev.kubeone.steps.kubernetes.pods.Probes;
import dev.kubeone.steps.kubernetes.pods.Workloads;

/**
 * A cluster's API as far as the product needs it, by what is asked. Every method of its parts throws {@code
 * OperatorException} of kind KUBERNETES_API when the API does not answer or refuses.
 */
public interface ClusterApi extends AutoCloseable {

    ApiFacts facts();

    /** The certificate of the cluster's own authority, as PEM. */
    String certificateAuthority();

    ClusterObjects objects();

    ObjectSets sets();

    Releases releases();

    AppliedRecord applied();

    Nodes nodes();

    Drains drains();

    ControlPlanes controlPlanes();

    Workloads workloads();

    KubeadmAddons kubeadmAddons();

    Probes probes();

    ServiceQueries services();

    GateJobs jobs();

    JoinTokens tokens();

    Machines machines();

    @Override
    void close();
}
