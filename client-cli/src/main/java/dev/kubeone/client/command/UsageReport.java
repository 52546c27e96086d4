package dev.kubeone.client.command;

import dev.kubeone.client.console.ConsoleContext;
import dev.kubeone.model.failure.FailureKind;
import java.util.List;
import java.util.regex.Pattern;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Prints a usage error, any suggestions, and a pointer to the help. */
record UsageReport(ConsoleContext console) implements IParameterExceptionHandler {
    /** With the kubeone launcher, {@code local} installs a cluster and has no subcommands. */
    private static final Pattern LOCAL_MODE = Pattern.compile("kubeone local ((status|start|stop|logs)\\b.*)");

    @Override
    public int handleParseException(ParameterException problem, String[] arguments) {
        var err = console.err();
        err.println("error: " + problem.getMessage());
        var command = problem.getCommandLine();
        var suggestions = problem instanceof UnmatchedArgumentException unmatched
                ? unmatched.getSuggestions()
                : List.<String>of();
        var localMode = LOCAL_MODE.matcher(
                command.getCommandSpec().qualifiedName() + " " + String.join(" ", command.getUnmatchedArguments()));
        if (localMode.matches()) {
            err.println("To manage the local Temporal server, run: kubeone-client local " + localMode.group(1));
        } else if (!suggestions.isEmpty()) {
            err.println("Did you mean: " + String.join(", ", suggestions) + "?");
        }
        err.println("See: " + command.getCommandSpec().qualifiedName() + " --help");
        return FailureKind.USAGE.exitCode();
    }
}
