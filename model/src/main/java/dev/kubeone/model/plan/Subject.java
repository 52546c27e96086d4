package dev.kubeone.model.plan;

/**
 * The target of a step.
 *
 * @param name unique within its kind: a host's display name, a component name, or {@link PlannedStep#CLUSTER}
 */
public record Subject(Kind kind, String name) {
    public static final Subject WHOLE_CLUSTER = new Subject(Kind.CLUSTER, PlannedStep.CLUSTER);

    public enum Kind {
        CONTROL_PLANE,
        WORKER,
        /** A host that is not in the manifest, or whose role was not recorded. */
        HOST,
        /** A cluster component other than Kubernetes itself. */
        COMPONENT,
        /** The machines of one MachineDeployment. */
        MACHINES,
        CLUSTER
    }

    public static Subject controlPlane(String host) {
        return new Subject(Kind.CONTROL_PLANE, host);
    }

    public static Subject worker(String host) {
        return new Subject(Kind.WORKER, host);
    }

    /** The table row for a step: its MachineDeployment if it has one, otherwise its host. */
    public String row(String host) {
        return kind == Kind.MACHINES ? name : host;
    }

    public static Subject component(String name) {
        return new Subject(Kind.COMPONENT, name);
    }

    /** The subject of a host whose role is unknown, or of the cluster. */
    public static Subject ofHost(String host) {
        return PlannedStep.CLUSTER.equals(host) ? WHOLE_CLUSTER : new Subject(Kind.HOST, host);
    }

    /** Whether the subject is a host of any role. */
    public boolean host() {
        return kind == Kind.CONTROL_PLANE || kind == Kind.WORKER || kind == Kind.HOST;
    }

    /** Whether the subject is a host with an unknown role. */
    public boolean withoutRole() {
        return kind == Kind.HOST;
    }

    /**
     * The key for grouping step durations. Hosts are grouped by role, and components and MachineDeployments by name.
     */
    public String group() {
        return switch (kind) {
            case COMPONENT, MACHINES -> kind + "/" + name;
            case CONTROL_PLANE, WORKER, HOST, CLUSTER -> kind.name();
        };
    }
}
