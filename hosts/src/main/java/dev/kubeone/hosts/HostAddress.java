package dev.kubeone.hosts;

import org.jspecify.annotations.Nullable;

/**
 * The address and SSH credentials of a host. Unset strings are "".
 *
 * @param name the host's display name in messages
 * @param host the IP address or DNS name
 * @param port the SSH port, or 0 for this machine
 * @param user root, or a user who may use sudo
 * @param privateKeyFile the local path of the private key
 * @param passphrase a reference to the key's passphrase: {@code env:NAME} or {@code file:PATH}
 * @param certificateFile the path of the OpenSSH certificate for the key
 * @param hostPublicKey the pinned host key, as an authorized_keys line or its base64; "" to use known_hosts
 * @param agentSocket the path of an SSH agent socket, or {@code env:NAME}
 * @param bastion the jump host, or null
 * @param sudoPassword a reference like that to the passphrase; "" if sudo needs no password
 */
public record HostAddress(
        String name,
        String host,
        int port,
        String user,
        String privateKeyFile,
        String passphrase,
        String certificateFile,
        String hostPublicKey,
        String agentSocket,
        @Nullable HostAddress bastion,
        String sudoPassword) {

    public HostAddress withoutSudoPassword() {
        return new HostAddress(
                name,
                host,
                port,
                user,
                privateKeyFile,
                passphrase,
                certificateFile,
                hostPublicKey,
                agentSocket,
                bastion,
                "");
    }

    /** Whether this is the machine that the worker runs on, which is used without SSH. */
    public boolean local() {
        return port == 0;
    }
}
