package dev.kubeone.client.server;

/** The command-line flags that select the Temporal server. Unset flags are empty strings. */
public record ServerFlags(String address, String namespace, String profile) {
    public static final ServerFlags NONE = new ServerFlags("", "", "");
}
