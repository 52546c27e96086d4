package dev.kubeone.hosts.ssh;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.hosts.KeyAccess;
import dev.kubeone.testing.Tier;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The limits on the duration and the number of attempts of a login with an agent. */
class AgentLoginIT extends SshTestBase {
    @Test
    void aConfirmationMayTakeLongerThanTheHandshake() throws Exception {
        var impatient = new SshOptions(
                knownHosts(), true, Duration.ofSeconds(2), Duration.ofSeconds(5), KeyAccess.UNRESTRICTED);

        assertLogsIn(impatient, Duration.ofSeconds(5));
    }

    /** sshj has its own limit of 30 seconds for each authentication method. */
    @Test
    @Tag(Tier.RELEASE)
    void aConfirmationMayTakeMostOfAMinute() throws Exception {
        assertLogsIn(strict().acceptingNewHostKeys(), Duration.ofSeconds(45));
    }

    /** An RSA key is offered once for each signature algorithm, and sshd disconnects after six rejections. */
    @Test
    void aRejectedRsaKeyFileDoesNotUseUpTheAttemptsOfTheAgent() throws Exception {
        SshServer.keygen(directory, "unknown", "-t", "rsa", "-b", "2048", "-N", "");
        try (var agent = new SshAgent(directory)) {
            for (var name : List.of("k1", "k2", "k3", "right")) {
                SshServer.keygen(directory, name, "-t", "ed25519", "-N", "");
                agent.add(directory.resolve(name));
            }
            server.authorize(directory.resolve("right.pub"));
            var address =
                    at().key(directory.resolve("unknown")).agent(agent.socket()).build();

            assertThat(run(address, "echo in").stdout()).isEqualTo("in\n");
        }
    }

    private void assertLogsIn(SshOptions options, Duration confirmation) throws Exception {
        try (var agent = new SshAgent(directory, confirmation);
                var sessions = new SshHosts(options)) {
            agent.addWithConfirmation(server.file("user_key"));
            var address = at().noKey().agent(agent.socket()).build();
            var began = System.nanoTime();

            assertThat(run(sessions, address, "echo in").stdout()).isEqualTo("in\n");
            assertThat(Duration.ofNanos(System.nanoTime() - began)).isGreaterThan(confirmation);
        }
    }
}
