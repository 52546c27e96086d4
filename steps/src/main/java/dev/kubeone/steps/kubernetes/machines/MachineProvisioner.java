package dev.kubeone.steps.kubernetes.machines;

import dev.kubeone.catalog.objects.KubeObject;

/** Who makes the machines of a MachineDeployment. */
public enum MachineProvisioner {
    /** machine-controller, for {@code cluster.k8s.io}. */
    MACHINE_CONTROLLER("machine-controller", "kube-system", "machine-controller", "machine", "machinedeployment"),
    /** The core controller of Cluster API, for {@code cluster.x-k8s.io}, where clusterctl puts it. */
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

    /** Whose kind of MachineDeployment the object is. */
    public static MachineProvisioner of(KubeObject machineDeployment) {
        return machineDeployment.apiVersion().startsWith(CLUSTER_API_GROUP + "/") ? CLUSTER_API : MACHINE_CONTROLLER;
    }

    /** What people call it. */
    public String title() {
        return title;
    }

    /** Where it runs. */
    public String namespace() {
        return namespace;
    }

    /** The Deployment that it runs as: "Deployment/machine-controller". */
    public String workload() {
        return "Deployment/" + deployment;
    }

    /** How kubectl knows its machines; two kinds of the same name can be in one cluster. */
    public String machines() {
        return machines;
    }

    /** How kubectl knows its MachineDeployments. */
    public String machineDeployments() {
        return machineDeployments;
    }
}
