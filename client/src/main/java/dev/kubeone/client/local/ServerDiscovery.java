package dev.kubeone.client.local;

import dev.kubeone.client.console.ConsoleContext;
import dev.kubeone.client.server.NamedServer;
import dev.kubeone.client.server.Purpose;
import dev.kubeone.client.server.Server;
import dev.kubeone.client.server.ServerAccess;
import dev.kubeone.client.server.ServerFlags;

/** Connects to the configured Temporal server, or uses local mode if none is configured. */
public record ServerDiscovery(ConsoleContext console) implements ServerAccess {
    @Override
    public Server open(ServerFlags flags, Purpose purpose) {
        return new NamedServer(console)
                .open(flags)
                .orElseGet(() -> LocalMode.of(console).open(purpose));
    }
}
