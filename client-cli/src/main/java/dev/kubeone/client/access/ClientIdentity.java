package dev.kubeone.client.access;

import java.time.Duration;
import java.util.List;

/**
 * The subject and lifetime of a client certificate.
 *
 * @param user the common name
 * @param groups the organizations
 */
public record ClientIdentity(String user, List<String> groups, Duration lifetime) {
    public ClientIdentity {
        groups = List.copyOf(groups);
    }
}
