package dev.kubeone.model.manifest;

import java.util.List;

/** The endpoint that clients and nodes use to reach the API server, usually a load balancer. */
public record ApiEndpoint(String host, int port, List<String> alternativeNames) {
    public ApiEndpoint {
        alternativeNames = alternativeNames == null ? List.of() : List.copyOf(alternativeNames);
    }
}
