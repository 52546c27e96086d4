package dev.kubeone.hosts;

import java.util.Optional;

/** Reads the keys of hosts that are not known yet, and records those that a user has confirmed. */
public interface FirstContact {

    /** For hosts that have no keys. */
    FirstContact NONE = new FirstContact() {
        @Override
        public Optional<String> newKey(HostAddress host) {
            return Optional.empty();
        }

        @Override
        public void trust(HostAddress host, String fingerprint) {
            throw new IllegalStateException(host.name() + " has no host key");
        }
    };

    /**
     * Returns the type and fingerprint of the key that the host presents, without logging in. Returns empty, without
     * connecting, if the host has a pinned or recorded key or if new keys are accepted anyway.
     *
     * @throws HostException if the host is unreachable, or its bastion cannot be used
     */
    Optional<String> newKey(HostAddress host);

    /**
     * Records the host's key if it has this fingerprint. Never replaces a key.
     *
     * @throws HostException if the host presents another key, or another key is pinned or recorded for it
     */
    void trust(HostAddress host, String fingerprint);
}
