package dev.kubeone.client.local;

import dev.kubeone.client.console.ConsoleContext;
import dev.kubeone.client.server.Logging;
import dev.kubeone.client.server.NamedServer;
import dev.kubeone.client.server.Purpose;
import dev.kubeone.client.server.Server;
import dev.kubeone.client.server.ServerAccess;
import dev.kubeone.client.server.ServerFlags;

/** The order in which a server is looked for: what is named, else the local mode. */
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
