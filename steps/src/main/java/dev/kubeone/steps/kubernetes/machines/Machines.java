package dev.kubeone.steps.kubernetes.machines;

import dev.kubeone.catalog.objects.KubeObject;
import dev.kubeone.model.plan.Difference;
import java.util.List;

/** Manages the MachineDeployments in kube-system and their machines. */
public interface Machines {

    /** Returns the MachineDeployments sorted by name, or none if the CRD is not installed. */
    List<MachineDeployment> deployments();

    /** Whether the Cluster API MachineDeployment CRD is installed. kubeone does not install Cluster API. */
    boolean knowsClusterApi();

    /**
     * Server-side apply.
     *
     * @return whether the object was created or changed
     */
    boolean apply(KubeObject deployment);

    /** Returns the differences that {@link #apply} would resolve. Changes nothing. */
    List<Difference> differences(KubeObject deployment);

    /**
     * Deletes a MachineDeployment. Its controller drains and deletes the machines.
     *
     * @param drains whether to evict pods first; if false, the nodes are marked so that the controller skips the drain
     * @return whether it existed
     */
    boolean delete(String name, boolean drains);

    /**
     * Sets the replica count.
     *
     * @return whether the MachineDeployment exists
     */
    boolean scale(String name, int replicas);

    /** Pauses or resumes a MachineDeployment and returns whether it exists. */
    boolean pause(String name, boolean paused);

    /**
     * Sets the kubelet version, which starts a rolling replacement.
     *
     * @param version without a leading v
     * @return whether the MachineDeployment exists
     */
    boolean setKubelet(String name, String version);

    /**
     * Starts a rolling replacement of all machines and returns whether the MachineDeployment exists.
     *
     * @param request letters, digits, dots and hyphens; if it is that of the last replacement, none is started
     */
    boolean replaceAll(String name, String request);

    /** Returns the names of pending CertificateSigningRequests from joining nodes. */
    List<String> requestsToJoin();
}
