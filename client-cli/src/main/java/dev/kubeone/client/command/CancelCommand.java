package dev.kubeone.client.command;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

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
final class CancelCommand implements Callable<Integer> {
    @ParentCommand
    private RootCommand root;

    @Mixin
    private DecisionOptions decision;

    @Option(names = "--now", description = "Terminate the run immediately. Requires --reason.")
    private boolean now;

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() {
        if (now) {
            return decision.terminate(root, spec);
        }
        return decision.send(root, "cancel", "");
    }
}
