package dev.kubeone.client.local;

import dev.kubeone.client.console.ConsoleContext;
import dev.kubeone.client.server.Logging;
import dev.kubeone.client.server.NamedServer;
import dev.kubeone.client.server.Purpose;
import dev.kubeone.client.server.Server;
import dev.kubeone.client.server.ServerAccess;
import dev.kubeone.client.server.ServerFlags;

/** Connects to the configured Temporal server, or uses local mode if none is configured. */
public final class ServerDiscovery implements ServerAccess {
    private final ConsoleContext around;

    public ServerDiscovery(ConsoleContext around) {
        this.around = around;
    }

    @Override
    public Server open(ServerFlags flags, Purpose purpose) {
        Logging.quiet();
        return new NamedServer(around)
                .open(flags)
                .orElseGet(() -> LocalMode.of(around).open(purpose));
    }
}
