package dev.kubeone.hosts.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kubeone.hosts.HostException;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class FirstContactIT extends SshTestBase {

    @BeforeEach
    void refuseNewKeys() {
        hosts.close();
        hosts = new SshHosts(strict());
    }

    @Test
    void readsAKeyWithoutLoggingInOrRecordingIt() throws Exception {
        assertThat(hosts.firstContact().newKey(server.address())).contains(fingerprint("host_key.pub"));

        assertThat(server.logins()).isZero();
        assertRefused(server.address(), HostException.Kind.HOST_KEY_MISMATCH);
    }

    @Test
    void usesAConfirmedKeyWithoutARestart() throws Exception {
        assertRefused(server.address(), HostException.Kind.HOST_KEY_MISMATCH);

        hosts.firstContact().trust(server.address(), fingerprint("host_key.pub"));
        hosts.firstContact().trust(server.address(), fingerprint("host_key.pub"));

        assertThat(run(server.address(), "echo in").stdout()).isEqualTo("in\n");
        assertThat(hosts.firstContact().newKey(server.address())).isEmpty();
        assertThat(Files.readAllLines(knownHosts())).hasSize(1);
    }

    @Test
    void refusesAnotherKeyThanTheConfirmedOne() throws Exception {
        var confirmed = fingerprint("user_key.pub");

        assertThatThrownBy(() -> hosts.firstContact().trust(server.address(), confirmed))
                .hasMessageContaining(confirmed + " was confirmed");
        assertThat(knownHosts()).doesNotExist();
    }

    @Test
    void neverReplacesARecordedOrPinnedKey() throws Exception {
        var presented = fingerprint("host_key.pub");
        var pinned = at().pinned(Files.readString(server.file("user_key.pub"))).build();
        assertThatThrownBy(() -> hosts.firstContact().trust(pinned, presented)).hasMessageContaining("(pinned)");
        new KnownHostsFile(knownHosts()).remember("[127.0.0.1]:" + server.port(), key("user_key.pub"));

        assertThat(hosts.firstContact().newKey(server.address())).isEmpty();
        assertThatThrownBy(() -> hosts.firstContact().trust(server.address(), presented))
                .hasMessageContaining("was expected");
        assertThat(Files.readAllLines(knownHosts())).hasSize(1);
    }

    @Test
    void reachesAHostOnlyThroughAKnownBastion() throws Exception {
        try (var bastion = SshServer.start(directory.resolve("bastion"))) {
            var host = at().through(bastion.address()).build();
            var contact = hosts.firstContact();
            assertThatThrownBy(() -> contact.newKey(host)).hasMessageContaining("unknown host key");
            assertThat(bastion.logins()).isZero();

            contact.trust(bastion.address(), contact.newKey(bastion.address()).orElseThrow());

            assertThat(contact.newKey(host)).contains(fingerprint("host_key.pub"));
        }
    }

    private String fingerprint(String file) throws IOException {
        return key(file).fingerprint();
    }

    private HostKey key(String file) throws IOException {
        return HostKey.parse(Files.readString(server.file(file))).orElseThrow();
    }
}
