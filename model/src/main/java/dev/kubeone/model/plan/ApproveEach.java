package dev.kubeone.model.plan;

/** The points at which a run waits for an additional approval after its plan is approved. */
public enum ApproveEach {
    CONTROL_PLANE,
    BATCH
}
