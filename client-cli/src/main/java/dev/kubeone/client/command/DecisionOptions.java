package dev.kubeone.client.command;

import dev.kubeone.client.dialogue.DecisionDialogue;
import dev.kubeone.client.dialogue.TerminateDialogue;
import dev.kubeone.client.server.Purpose;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** Options shared by the commands that control a run. */
final class DecisionOptions {
    @Mixin
    private ClusterArgument cluster;

    @Mixin
    private OutputOption output;

    @Option(
            names = "--reason",
            defaultValue = "",
            paramLabel = "TEXT",
            description = "Reason to record in the run history.")
    private String reason;

    int terminate(RootCommand root, CommandSpec spec) {
        if (reason.isBlank()) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--now requires --reason, which is the only record of why the run was terminated");
        }
        var name = cluster.name();
        try (var server = root.servers().open(root.flags(), Purpose.LOOK)) {
            return new TerminateDialogue(output.screen(root)).run(name, reason, server);
        }
    }

    int send(RootCommand root, String verb, String step) {
        var name = cluster.name();
        try (var server = root.servers().open(root.flags(), Purpose.LOOK)) {
            return new DecisionDialogue(output.screen(root)).run(verb, name, step, reason, server);
        }
    }
}
