package dev.kubeone.model.plan;

/** Distinguishes steps that make changes from steps that only check a condition. */
public enum StepKind {
    /** Changes something to match the manifest. */
    WORK,
    /** Makes no changes and blocks later steps until a condition is true. */
    GATE;

    /** The name prefix that identifies gates in histories of older versions. */
    private static final String OLDER_GATES = "Check";

    /** Derives the kind of a step from an older history, where it is not recorded. */
    public static StepKind ofOlder(String name) {
        return name.startsWith(OLDER_GATES) ? GATE : WORK;
    }
}
