package dev.kubeone.client;

import dev.kubeone.client.command.Program;
import dev.kubeone.client.compat.Dialect;
import dev.kubeone.client.compat.MessageStreams;
import dev.kubeone.client.console.ConsoleContext;
import dev.kubeone.client.local.ServerDiscovery;
import dev.kubeone.client.output.Logging;
import java.nio.file.Path;

/** Entry point of {@code kubeone-client} and {@code kubeone}. The launcher sets its name as a system property. */
public final class Main {
    private Main() {}

    public static void main(String[] arguments) {
        var dialect = Dialect.KUBEONE.executable().equals(System.getProperty("kubeone.launcher"))
                ? Dialect.KUBEONE
                : Dialect.CLIENT;
        var console = MessageStreams.formatted(ConsoleContext.ofProcess(), arguments);
        if (dialect == Dialect.KUBEONE) {
            console =
                    MessageStreams.locatingClient(console, Path.of(System.getProperty("kubeone.home", "")), arguments);
        }
        var servers = new ServerDiscovery(console);
        System.exit(Program.run(dialect, arguments, console, (flags, purpose) -> {
            Logging.quiet();
            return servers.open(flags, purpose);
        }));
    }
}
