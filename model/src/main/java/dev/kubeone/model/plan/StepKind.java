package dev.kubeone.model.plan;

/** Distinguishes steps that make changes from steps that only check a condition. */
public enum StepKind {
    /** Changes something to match the manifest. */
    WORK,
    /** Makes no changes and blocks later steps until a condition is true. */
    GATE;

    /** Returns the kind that a step has if its history does not record one. */
    public static StepKind usualFor(String name) {
        return name.startsWith("Check") ? GATE : WORK;
    }
}
