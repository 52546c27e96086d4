package dev.kubeone.client.follow;

import dev.kubeone.client.console.ConsoleContext;
import dev.kubeone.client.terminal.Question;
import dev.kubeone.model.plan.RunKind;

/** Prompts the user to approve a plan. */
public final class ApprovalQuestion {
    private ApprovalQuestion() {}

    /** Asks for "yes" even if the plan is destructive, as KubeOne does. */
    static boolean approvedWithYes(ConsoleContext console, RunKind kind, String cluster) {
        var warning = kind.removesCluster() ? "This plan destroys the cluster. " : "";
        return Question.confirmed(
                console, warning + "Run this plan on " + cluster + "? Only 'yes' is accepted: ", "yes");
    }

    /** A destructive plan requires the cluster name, because "yes" is too easy to type by habit. */
    public static boolean approved(ConsoleContext console, RunKind kind, String cluster) {
        return kind.confirmedByName()
                ? Question.confirmed(
                        console,
                        (kind.removesCluster()
                                        ? "This plan destroys the cluster."
                                        : "This plan replaces the data in etcd.")
                                + " Enter the cluster name to confirm: ",
                        cluster)
                : approvedWithYes(console, kind, cluster);
    }
}
