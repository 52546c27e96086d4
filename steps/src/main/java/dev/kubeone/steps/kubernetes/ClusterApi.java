package dev.kubeone.steps.kubernetes;

import dev.kubeone.model.facts.ApiFacts;
import dev.kubeone.steps.kubernetes.machines.Machines;
import dev.kubeone.steps.kubernetes.pods.Drains;
import dev.kubeone.steps.kubernetes.pods.GateJobs;
import dev.kubeone.steps.kubernetes.pods.Probes;
import dev.kubeone.steps.kubernetes.pods.Workloads;

/**
 * The Kubernetes API operations that kubeone uses, grouped by topic. All methods of these groups throw {@code
 * OperatorException} of kind KUBERNETES_API if the API is unavailable or rejects the request.
 */
public interface ClusterApi extends AutoCloseable {

    ApiFacts facts();

    /** Returns the cluster CA certificate in PEM format. */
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

    CredentialUsers credentialUsers();

    Machines machines();

    ProviderResources providerResources();

    @Override
    void close();
}
