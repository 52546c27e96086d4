package dev.kubeone.model.plan;

/**
 * Classifies a stage so that a run can pause or request approval before it.
 *
 * @param of the title of the work that a batch or gate belongs to, such as "Upgrade workers to 1.35.4", or of a
 *     series of control plane stages that a plan lists; otherwise ""
 * @param number the 1-based number of a batch or gate; otherwise 0
 */
public record Part(Kind kind, String of, int number) {
    /** Not a stopping point. The stage is treated as part of the preceding one. */
    public static final Part NONE = new Part(Kind.OTHER, "", 0);

    /** Work on a control plane node or its kubelet. */
    public static final Part CONTROL_PLANE = new Part(Kind.CONTROL_PLANE, "", 0);

    /** A control plane joins or leaves. */
    public static final Part ETCD_MEMBERS = new Part(Kind.CONTROL_PLANE, "Change the control planes", 0);

    public enum Kind {
        OTHER,
        CONTROL_PLANE,
        BATCH,
        /** A check that must pass before the next batch starts. */
        GATE
    }

    /** Whether the stage can disrupt services, which makes its timing relevant. */
    public boolean disturbs() {
        return kind == Kind.CONTROL_PLANE || kind == Kind.BATCH;
    }

    boolean sameWork(Part other) {
        return !of.isEmpty() && of.equals(other.of);
    }
}
