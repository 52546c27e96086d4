package dev.kubeone.model.manifest;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The endpoint that clients and nodes use to reach the API server, usually a load balancer.
 *
 * @param virtualIP the address of the built-in endpoint, or ""
 * @param shutdownDelaySeconds null for the provider's default
 * @param watchdog whether the control planes run the API watchdog; null for true
 */
public record ApiEndpoint(
        String host,
        int port,
        List<String> alternativeNames,
        String virtualIP,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Integer shutdownDelaySeconds,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean watchdog) {
    /** The port of the API server on every control plane. */
    public static final int API_SERVER_PORT = 6443;

    /** The default port of the built-in endpoint, which shares its hosts with the API servers. */
    public static final int BUILT_IN_PORT = 8443;

    public ApiEndpoint {
        alternativeNames = alternativeNames == null ? List.of() : List.copyOf(alternativeNames);
        virtualIP = virtualIP == null ? "" : virtualIP;
    }

    public ApiEndpoint(
            String host,
            int port,
            List<String> alternativeNames,
            String virtualIP,
            @Nullable Integer shutdownDelaySeconds) {
        this(host, port, alternativeNames, virtualIP, shutdownDelaySeconds, null);
    }

    public ApiEndpoint(String host, int port, List<String> alternativeNames) {
        this(host, port, alternativeNames, "", null);
    }

    /** Whether the control planes run keepalived and haproxy. */
    public boolean builtIn() {
        return !virtualIP.isEmpty();
    }

    /**
     * Returns how long a stopping API server keeps serving while it reports not ready. The defaults outlast the health
     * check of the provider's example module, or of HAProxy.
     */
    public int shutdownDelaySecondsOn(String provider) {
        if (shutdownDelaySeconds != null) {
            return shutdownDelaySeconds;
        }
        return switch (builtIn() ? "none" : provider) {
            case "aws", "azure" -> 20;
            case "digitalocean", "gce", "hetzner", "openstack" -> 15;
            default -> 8;
        };
    }
}
