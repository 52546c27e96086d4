package dev.kubeone.client.server;

/** How a command uses the server. Only {@code WORK} requires a local worker for the selected host kind. */
public enum Purpose {
    LOOK,
    WORK
}
