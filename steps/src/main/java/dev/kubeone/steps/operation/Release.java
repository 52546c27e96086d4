package dev.kubeone.steps.operation;

import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.plan.ClusterView;

/**
 * The Kubernetes version that a phase plans for.
 *
 * @param intermediate whether an upgrade only passes through it
 * @param upgradesKubelets whether the kubelets get it too, and not only the control planes
 * @param oneOfSeveral whether the run has other releases, so that titles must name this one
 */
public record Release(String version, boolean intermediate, boolean upgradesKubelets, boolean oneOfSeveral) {
    /** The manifest's version. */
    static Release of(ClusterView view) {
        return new Release(view.version(), false, true, false);
    }

    /** Gives a step of an intermediate release its own ID and title. */
    public PlannedStep label(PlannedStep step) {
        return intermediate ? step.passing(version) : step;
    }

    /** Returns the title of a stage, such as "Upgrade workers to 1.35.4". */
    public String title(String action, String preposition) {
        return oneOfSeveral ? action + " " + preposition + " " + version : action;
    }
}
