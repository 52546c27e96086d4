package dev.kubeone.client.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kubeone.client.console.ConsoleContext;
import dev.kubeone.client.server.ServerAccess;
import java.io.PrintWriter;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;

/** Executes a command line and returns its exit code. */
public final class Program {
    private Program() {}

    public static int run(String[] arguments, ConsoleContext around, ServerAccess servers) {
        return line(around, servers, Commands.in(arguments)).execute(arguments);
    }

    static CommandLine line(ConsoleContext around, ServerAccess servers) {
        return line(around, servers, Commands.all());
    }

    private static CommandLine line(ConsoleContext around, ServerAccess servers, List<Object> commands) {
        var root = new RootCommand(around, servers);
        var line = new CommandLine(root);
        commands.forEach(line::addSubcommand);
        line.setOut(new PrintWriter(around.out(), true, UTF_8));
        line.setErr(new PrintWriter(around.err(), true, UTF_8));
        line.setUsageHelpWidth(100);
        CommandGroups.install(line);
        line.setColorScheme(CommandLine.Help.defaultColorScheme(Ansi.OFF));
        line.setCaseInsensitiveEnumValuesAllowed(true);
        line.setExecutionExceptionHandler(new FailureReport(root));
        line.setParameterExceptionHandler(new UsageReport(around));
        return line;
    }
}
