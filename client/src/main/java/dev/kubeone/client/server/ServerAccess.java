package dev.kubeone.client.server;

/** Finds the Temporal server that a command talks to. */
public interface ServerAccess {

    /**
     * Connects to the server.
     *
     * @throws dev.kubeone.model.failure.OperatorException if the configured server does not respond or no server is
     *     available
     */
    Server open(ServerFlags flags, Purpose purpose);
}
