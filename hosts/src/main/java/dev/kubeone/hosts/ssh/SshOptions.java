package dev.kubeone.hosts.ssh;

import dev.kubeone.hosts.KeyAccess;
import java.nio.file.Path;
import java.time.Duration;

/**
 * SSH connection settings.
 *
 * @param knownHostsFile an OpenSSH known_hosts file for hosts without a pinned key; need not exist
 * @param acceptNewHostKeys whether to accept and save the keys of unknown hosts
 * @param connectTimeout the TCP connection timeout
 * @param keepAlive the keepalive interval; the connection is closed after three missed responses
 * @param keys limits the files and variables that addresses may name
 */
public record SshOptions(
        Path knownHostsFile, boolean acceptNewHostKeys, Duration connectTimeout, Duration keepAlive, KeyAccess keys) {

    /** Returns options with strict host key checking that detect a dead connection after 15 seconds. */
    public static SshOptions withKnownHosts(Path knownHostsFile) {
        return new SshOptions(
                knownHostsFile, false, Duration.ofSeconds(10), Duration.ofSeconds(5), KeyAccess.UNRESTRICTED);
    }

    /** Returns a copy that accepts and saves unknown host keys. */
    public SshOptions acceptingNewHostKeys() {
        return new SshOptions(knownHostsFile, true, connectTimeout, keepAlive, keys);
    }

    public SshOptions with(KeyAccess other) {
        return new SshOptions(knownHostsFile, acceptNewHostKeys, connectTimeout, keepAlive, other);
    }
}
