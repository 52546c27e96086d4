package dev.kubeone.client.dialogue;

import dev.kubeone.client.console.ConsoleContext;
import dev.kubeone.client.console.Question;
import dev.kubeone.model.plan.RunKind;

/** Prompts the user to approve a plan. */
final class ApprovalQuestion {
    private ApprovalQuestion() {}

    /** Asks for "yes" even if the plan is destructive, as KubeOne does. */
    static boolean approvedWithYes(ConsoleContext around, RunKind kind, String cluster) {
        var warning = kind.removesCluster() ? "This plan destroys the cluster. " : "";
        return Question.confirmed(
                around, warning + "Run this plan on " + cluster + "? Only 'yes' is accepted: ", "yes");
    }

    /** A destructive plan requires the cluster name, because "yes" is too easy to type by habit. */
    static boolean approved(ConsoleContext around, RunKind kind, String cluster) {
        return kind.confirmedByName()
                ? Question.confirmed(
                        around,
                        (kind.removesCluster()
                                        ? "This plan destroys the cluster."
                                        : "This plan replaces the data in etcd.")
                                + " Enter the cluster name to confirm: ",
                        cluster)
                : approvedWithYes(around, kind, cluster);
    }
}
