package dev.kubeone.model.manifest;

import java.util.List;

/**
 * The endpoint that clients and nodes use to reach the API server, usually a load balancer.
 *
 * @param virtualIP the address of the built-in endpoint, or ""
 */
public record ApiEndpoint(String host, int port, List<String> alternativeNames, String virtualIP) {
    /** The port of the API server on every control plane. */
    public static final int API_SERVER_PORT = 6443;

    /** The default port of the built-in endpoint, which shares its hosts with the API servers. */
    public static final int BUILT_IN_PORT = 8443;

    public ApiEndpoint {
        alternativeNames = alternativeNames == null ? List.of() : List.copyOf(alternativeNames);
        virtualIP = virtualIP == null ? "" : virtualIP;
    }

    public ApiEndpoint(String host, int port, List<String> alternativeNames) {
        this(host, port, alternativeNames, "");
    }

    /** Whether the control planes run keepalived and haproxy. */
    public boolean builtIn() {
        return !virtualIP.isEmpty();
    }
}
