package dev.kubeone.client.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kubeone.client.compat.Dialect;
import dev.kubeone.client.compat.GoBoolean;
import dev.kubeone.client.compat.Invocation;
import dev.kubeone.client.console.ConsoleContext;
import dev.kubeone.client.server.ServerAccess;
import java.io.PrintWriter;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;

/** Executes a command line and returns its exit code. */
public final class Program {
    private Program() {}

    public static int run(String[] arguments, ConsoleContext console, ServerAccess servers) {
        return run(Dialect.CLIENT, arguments, console, servers);
    }

    public static int run(Dialect dialect, String[] arguments, ConsoleContext console, ServerAccess servers) {
        var line = line(dialect, console, servers, arguments);
        return PlanCommand.exitCode(
                line.execute(Invocation.arranged(dialect, line.getCommandSpec(), arguments)), arguments);
    }

    static CommandLine line(ConsoleContext console, ServerAccess servers) {
        return line(Dialect.CLIENT, console, servers);
    }

    /** Creates the parser with the commands that the arguments need; without arguments, with all commands. */
    static CommandLine line(Dialect dialect, ConsoleContext console, ServerAccess servers, String... arguments) {
        var root = new RootCommand(dialect, console, servers);
        var line = new CommandLine(root, CommandPart.factory(root)).setCommandName(dialect.executable());
        KubeOneCommands.register(line, dialect, arguments);
        line.setOut(new PrintWriter(console.out(), true, UTF_8));
        line.setErr(new PrintWriter(console.err(), true, UTF_8));
        line.setUsageHelpWidth(100);
        line.setExpandAtFiles(false);
        CommandGroups.install(line, dialect);
        line.setColorScheme(CommandLine.Help.defaultColorScheme(Ansi.OFF));
        line.setCaseInsensitiveEnumValuesAllowed(true);
        line.registerConverter(boolean.class, new GoBoolean());
        line.registerConverter(Boolean.class, new GoBoolean());
        line.setExecutionExceptionHandler(new FailureReport(root));
        line.setParameterExceptionHandler(new UsageReport(console));
        if (dialect == Dialect.KUBEONE) {
            line.setOverwrittenOptionsAllowed(true);

            KubeOneHelp.install(line);
        }
        return line;
    }
}
