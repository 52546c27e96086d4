package dev.kubeone.client.server;

/** How a command uses the server, which decides what it needs from a local worker. */
public enum Purpose {
    /** Queries or decides existing runs, for which any worker suffices. */
    LOOK,
    /** Only starts the local processes for the selected host kind. */
    START,
    /** Sends new requests, which need a worker of this release for the selected host kind. */
    WORK
}
