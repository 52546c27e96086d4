package dev.kubeone.steps.kubernetes.machines;

import dev.kubeone.catalog.objects.KubeObject;

/** The controller that provisions the machines of a MachineDeployment. */
public enum MachineProvisioner {
    /** machine-controller, for {@code cluster.k8s.io}. */
    MACHINE_CONTROLLER("machine-controller", "kube-system", "machine-controller", "machine", "machinedeployment"),
    /** The Cluster API core controller, for {@code cluster.x-k8s.io}, in the namespace that clusterctl uses. */
    CLUSTER_API(
            "Cluster API's controller",
            "capi-system",
            "capi-controller-manager",
            "machines.cluster.x-k8s.io",
            "machinedeployments.cluster.x-k8s.io");

    private static final String CLUSTER_API_GROUP = "cluster.x-k8s.io";

    private final String title;
    private final String namespace;
    private final String deployment;
    private final String machines;
    private final String machineDeployments;

    MachineProvisioner(String title, String namespace, String deployment, String machines, String machineDeployments) {
        this.title = title;
        this.namespace = namespace;
        this.deployment = deployment;
        this.machines = machines;
        this.machineDeployments = machineDeployments;
    }

    /** Returns the controller that is responsible for the object. */
    public static MachineProvisioner of(KubeObject machineDeployment) {
        return machineDeployment.apiVersion().startsWith(CLUSTER_API_GROUP + "/") ? CLUSTER_API : MACHINE_CONTROLLER;
    }

    /** Returns the display name. */
    public String title() {
        return title;
    }

    public String namespace() {
        return namespace;
    }

    /** Returns the controller's Deployment, such as "Deployment/machine-controller". */
    public String workload() {
        return "Deployment/" + deployment;
    }

    /** Returns the kubectl resource name for machines. A cluster can have two kinds with the same name. */
    public String machines() {
        return machines;
    }

    /** Returns the kubectl resource name for MachineDeployments. */
    public String machineDeployments() {
        return machineDeployments;
    }
}
