package dev.kubeone.client;

import dev.kubeone.client.command.Program;
import dev.kubeone.client.console.ConsoleContext;
import dev.kubeone.client.local.ServerDiscovery;

/** Entry point of {@code kubeone-client}. */
public final class Main {
    private Main() {}

    public static void main(String[] arguments) {
        var around = ConsoleContext.ofProcess();
        System.exit(Program.run(arguments, around, new ServerDiscovery(around)));
    }
}
