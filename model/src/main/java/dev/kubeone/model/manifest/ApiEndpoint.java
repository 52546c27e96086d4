package dev.kubeone.model.manifest;

import static dev.kubeone.model.fields.NumberCheck.PORT;
import static dev.kubeone.model.fields.NumberCheck.SHUTDOWN_DELAY;
import static dev.kubeone.model.fields.TextCheck.ADDRESS;
import static dev.kubeone.model.fields.TextCheck.CERTIFICATE_NAME;
import static dev.kubeone.model.fields.TextCheck.IPV4_ADDRESS;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.kubeone.model.fields.Block;
import dev.kubeone.model.fields.Field;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The endpoint that clients and nodes use to reach the API server, usually a load balancer.
 *
 * @param host Address of the API server, usually a load balancer.
 * @param port TCP port of the API server at that address.
 * @param alternativeNames Additional DNS names and IP addresses for the API server certificate.
 * @param virtualIP Unused address in the subnet of the control planes. They run keepalived and haproxy to serve the API at it.
 * @param shutdownDelaySeconds How long a stopping API server keeps serving while {@code /readyz} fails. It must exceed the time that
 *     the load balancer needs to notice.
 * @param watchdog Run a service on each control plane that disconnects the clients of its API server if that server has failed.
 */
@RecordBuilder
@Block("API endpoint")
public record ApiEndpoint(
        @Field(
                is = ADDRESS,
                shown = "`virtualIP`, or else `publicAddress` of the first control plane",
                like = "k8s.example.com")
        String host,

        @Field(in = PORT, or = "6443", shown = "6443, or 8443 with `virtualIP`")
        int port,

        @Field(is = CERTIFICATE_NAME, like = "[api.internal.example.com]")
        List<String> alternativeNames,

        @Field(is = IPV4_ADDRESS, like = "192.0.2.100") String virtualIP,

        @Field(
                in = SHUTDOWN_DELAY,
                shown =
                        "20 on `aws` and `azure`; 15 on `digitalocean`, `gce`, `hetzner` and `openstack`; otherwise, or with `virtualIP`, 8",
                like = "15")
        @JsonInclude(JsonInclude.Include.NON_NULL)
        @Nullable
        Integer shutdownDelaySeconds,

        @Field(or = "true") @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
        Boolean watchdog) {
    /** The port of the API server on every control plane. */
    public static final int API_SERVER_PORT = 6443;

    /** The default port of the built-in endpoint, which shares its hosts with the API servers. */
    public static final int BUILT_IN_PORT = 8443;

    public ApiEndpoint {
        alternativeNames = List.copyOf(alternativeNames);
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

    public ApiEndpointBuilder toBuilder() {
        return ApiEndpointBuilder.builder(this);
    }
}
