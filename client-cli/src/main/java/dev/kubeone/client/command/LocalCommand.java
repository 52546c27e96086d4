package dev.kubeone.client.command;

import dev.kubeone.client.dialogue.LocalDialogue;
import dev.kubeone.client.local.LocalMode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

@Command(
        name = "local",
        description = {
            "Manage the local Temporal server and worker.",
            "Local mode is used if no server is configured. Commands start both processes on demand and "
                    + "leave them running."
        },
        footer = {"", "Example:", "  kubeone-client local status"})
final class LocalCommand implements Runnable {
    @ParentCommand
    private RootCommand root;

    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(
                spec.commandLine(), "missing subcommand: expected one of status, start, stop, logs");
    }

    @Command(
            name = "status",
            description = {"Show the status of the local server and workers.", "Does not start any process."},
            footer = {"", "Example:", "  kubeone-client local status"})
    int status(@Mixin OutputOption output) {
        return new LocalDialogue(output.screen(root)).status(LocalMode.of(root.around()));
    }

    @Command(
            name = "start",
            description = "Start the local server and worker if they are not running.",
            footer = {"", "Example:", "  kubeone-client local start"})
    int start(@Mixin OutputOption output) {
        return new LocalDialogue(output.screen(root)).start(LocalMode.of(root.around()));
    }

    @Command(
            name = "stop",
            description = {
                "Stop the local server and workers.",
                "Runs remain in the database and resume after the next start."
            },
            footer = {"", "Example:", "  kubeone-client local stop"})
    int stop(@Mixin OutputOption output) {
        return new LocalDialogue(output.screen(root)).stop(LocalMode.of(root.around()));
    }

    @Command(
            name = "logs",
            description = "Print the last lines of the server or worker log.",
            footer = {"", "Example:", "  kubeone-client local logs server -n 100"})
    int logs(
            @Mixin OutputOption output,
            @Parameters(
                            arity = "0..1",
                            defaultValue = "worker",
                            paramLabel = "server|worker",
                            description = "Log to print. Default: ${DEFAULT-VALUE}.")
                    LogName which,
            @Option(
                            names = {"-n", "--lines"},
                            defaultValue = "40",
                            paramLabel = "N",
                            description = "Number of lines to print. Default: ${DEFAULT-VALUE}.")
                    int lines) {
        if (lines < 1) {
            throw new ParameterException(spec.commandLine(), "--lines must be at least 1");
        }
        return new LocalDialogue(output.screen(root)).logs(LocalMode.of(root.around()), which.name(), lines);
    }

    enum LogName {
        server,
        worker
    }
}
