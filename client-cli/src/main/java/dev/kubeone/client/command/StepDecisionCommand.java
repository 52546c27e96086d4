package dev.kubeone.client.command;

import java.util.concurrent.Callable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** Base class for commands that send a decision about a parked step. */
abstract class StepDecisionCommand implements Callable<Integer> {
    private final String verb;

    @ParentCommand
    private RootCommand root;

    @Mixin
    private DecisionOptions decision;

    @Option(
            names = "--step",
            defaultValue = "",
            paramLabel = "ID",
            description =
                    "Step ID, as shown by status. Default: the only stopped step, or all stopped steps for retry.")
    private String step;

    StepDecisionCommand(String verb) {
        this.verb = verb;
    }

    @Override
    public final Integer call() {
        return decision.send(root, verb, step);
    }
}
