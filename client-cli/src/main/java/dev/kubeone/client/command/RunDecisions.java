package dev.kubeone.client.command;

import java.lang.reflect.Method;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The commands that send an operator's decision to the open run of a cluster. */
final class RunDecisions {
    private RunDecisions() {}

    static Method named(String name) {
        return CommandLine.getCommandMethods(RunDecisions.class, name).get(0);
    }

    @Command(
            name = "pause",
            description = "Pause a run after its running steps finish.",
            footer = {"", "Example:", "  kubeone-client pause prod --reason 'business hours'"})
    static int pause(@Mixin DecisionOptions decision) {
        return decision.send("pause", "");
    }

    @Command(
            name = "resume",
            description = "Resume a paused run.",
            footer = {"", "Example:", "  kubeone-client resume prod"})
    static int resume(@Mixin DecisionOptions decision) {
        return decision.send("resume", "");
    }

    @Command(
            name = "retry",
            description = "Retry stopped steps that are waiting for a decision.",
            footer = {"", "Example:", "  kubeone-client retry prod"})
    static int retry(@Mixin DecisionOptions decision, @Mixin Step step) {
        return decision.send("retry", step.id);
    }

    @Command(
            name = "skip",
            description = "Skip a stopped step, if the step allows it.",
            footer = {"", "Example:", "  kubeone-client skip prod --step cp-1/PullImages"})
    static int skip(@Mixin DecisionOptions decision, @Mixin Step step) {
        return decision.send("skip", step.id);
    }

    @Command(
            name = "force",
            description = {
                "Force a stopped step past its safety checks.",
                "Only some steps can be forced. A forced drain deletes pods regardless of their "
                        + "PodDisruptionBudgets. A forced upgrade skips kubeadm's health check Job."
            },
            footer = {"", "Example:", "  kubeone-client force prod --step w-1/DrainNode"})
    static int force(@Mixin DecisionOptions decision, @Mixin Step step) {
        return decision.send("force", step.id);
    }

    @Command(
            name = "cancel",
            description = {
                "Cancel a run after its running steps finish.",
                "A drain in progress is interrupted, and drained nodes are uncordoned unless a step failed on "
                        + "them. A later run completes the remaining work.",
                "With --now, the run is terminated immediately, even if no worker of its version remains or "
                        + "its history cannot be replayed. Steps running on hosts are listed and continue there, and "
                        + "drained nodes remain cordoned. The next run starts from the observed state."
            },
            footer = {
                "",
                "Examples:",
                "  kubeone-client cancel prod",
                "  kubeone-client cancel prod --now --reason 'no compatible worker is available'"
            })
    static int cancel(
            @Mixin DecisionOptions decision,
            @Option(names = "--now", description = "Terminate the run immediately. Requires --reason.") boolean now) {
        return now ? decision.terminate() : decision.send("cancel", "");
    }

    static final class Step {
        @Option(
                names = "--step",
                paramLabel = "ID",
                description =
                        "Step ID, as shown by status. Default: the only stopped step, or all stopped steps for retry.")
        private String id = "";
    }
}
