package dev.kubeone.hosts.ssh;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.hosts.HostAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Verifies that each of 100 concurrent hosts needs only one login, regardless of the number of commands. */
class ManyLoginsIT extends SshTestBase {
    private static final int HOSTS = 100;

    @Test
    void aHundredHostsAreAHundredLogins() throws Exception {
        try (var sshd = SshServer.start(directory.resolve("many"), "MaxStartups " + 2 * HOSTS)) {
            var one = sshd.address();
            var all = IntStream.range(0, HOSTS)
                    .mapToObj(n -> new HostAddress(
                            "host-" + n,
                            one.host(),
                            one.port(),
                            one.user(),
                            one.privateKeyFile(),
                            one.passphrase(),
                            one.certificateFile(),
                            one.hostPublicKey(),
                            one.agentSocket(),
                            one.bastion(),
                            ""))
                    .toList();

            var first = askAll(all);
            var second = askAll(all);

            System.out.printf(
                    "%d hosts: %d ms with the logins, %d ms over the same connections%n",
                    HOSTS, first.toMillis(), second.toMillis());
            assertThat(sshd.logins()).isEqualTo(HOSTS);
        }
    }

    private Duration askAll(List<HostAddress> all) {
        var threads = Executors.newFixedThreadPool(HOSTS);
        try {
            var began = System.nanoTime();
            var answers = all.stream()
                    .map(host -> CompletableFuture.supplyAsync(
                            () -> run(host, "echo " + host.name()).stdout(), threads))
                    .toList();
            assertThat(answers.stream().map(CompletableFuture::join))
                    .containsExactlyElementsOf(
                            all.stream().map(host -> host.name() + "\n").toList());
            return Duration.ofNanos(System.nanoTime() - began);
        } finally {
            threads.shutdownNow();
        }
    }
}
