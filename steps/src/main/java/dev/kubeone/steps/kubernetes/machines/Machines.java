package dev.kubeone.steps.kubernetes.machines;

import dev.kubeone.catalog.objects.KubeObject;
import dev.kubeone.model.plan.Difference;
import java.util.List;

/** MachineDeployments of kube-system, and what their controller makes of them. */
public interface Machines {

    /** In the order of their names; none where the cluster does not know the kind. */
    List<MachineDeployment> deployments();

    /** Whether the cluster knows MachineDeployments of Cluster API, which comes into a cluster by other means than ours. */
    boolean knowsClusterApi();

    /**
     * Server-side apply.
     *
     * @return whether it was made or changed
     */
    boolean apply(KubeObject deployment);

    /** How the cluster's object differs from what {@link #apply} would make of it; changes nothing. */
    List<Difference> differences(KubeObject deployment);

    /**
     * Deletes a MachineDeployment; its controller drains its machines and takes them away.
     *
     * @param drains whether pods are evicted first; else the machines' nodes are marked so that their controller leaves that out
     * @return whether it was there
     */
    boolean delete(String name, boolean drains);

    /**
     * Sets how many machines there are.
     *
     * @return whether there is such a MachineDeployment
     */
    boolean scale(String name, int replicas);

    /** Lets the controller make and replace no machines, or go on; the same is returned. */
    boolean pause(String name, boolean paused);

    /** Lets the controller replace every machine by a new one like it; the same is returned. */
    boolean replaceAll(String name);

    /** Nodes that ask to join and wait for approval, by the names of their CertificateSigningRequests. */
    List<String> requestsToJoin();
}
