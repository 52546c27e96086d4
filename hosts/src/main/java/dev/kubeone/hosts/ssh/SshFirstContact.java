package dev.kubeone.hosts.ssh;

import dev.kubeone.hosts.FirstContact;
import dev.kubeone.hosts.HostAddress;
import java.util.Optional;

/** Implements {@link FirstContact} with an SSH handshake and the known_hosts file. */
record SshFirstContact(SshDialer dialer, HostKeys keys) implements FirstContact {

    @Override
    public Optional<String> newKey(HostAddress host) {
        return keys.needsConfirmation(host) ? Optional.of(dialer.scan(host).fingerprint()) : Optional.empty();
    }

    @Override
    public void trust(HostAddress host, String fingerprint) {
        keys.trust(host, dialer.scan(host), fingerprint);
    }
}
