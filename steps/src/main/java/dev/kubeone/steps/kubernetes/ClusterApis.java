package dev.kubeone.steps.kubernetes;

import dev.kubeone.hosts.Secret;
import dev.kubeone.model.manifest.HostConfig;
import java.util.List;

/** Opens connections to Kubernetes APIs. */
public interface ClusterApis {

    /**
     * Connects through the first control plane host that is reachable and has the cluster's credentials.
     *
     * @throws dev.kubeone.model.failure.OperatorException of kind KUBERNETES_API if there is none
     */
    ClusterApi connect(List<HostConfig> controlPlanes);

    /** Returns the admin kubeconfig from the first control plane host that has it. */
    Secret kubeconfig(List<HostConfig> controlPlanes);
}
