package dev.kubeone.hosts.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kubeone.hosts.Command;
import dev.kubeone.hosts.HostAddress;
import dev.kubeone.hosts.HostException;
import dev.kubeone.hosts.Job;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests when this machine is refused. Commands on an offered machine are tested on a lab host. */
class LocalHostsTest {
    private static final Command NOTHING = new Command("Test", "true", Map.of(), Duration.ofSeconds(5));

    @TempDir
    Path directory;

    @Test
    void aSharedWorkerRefusesEveryUseOfItsOwnMachine() {
        try (var hosts = hosts(false)) {
            var session = hosts.session(local("127.0.0.1"));
            var job = new Job("id", "Test", "true", Map.of(), Map::of, 1, "local", Duration.ofSeconds(5));

            assertThat(List.<ThrowingCallable>of(
                            () -> session.run(NOTHING),
                            () -> session.stream(NOTHING, OutputStream.nullOutputStream()),
                            () -> session.runJob(job, line -> {}),
                            () -> session.openTunnel("127.0.0.1", 6443),
                            () -> session.forwards("127.0.0.1", 6443)))
                    .allSatisfy(use -> assertThatThrownBy(use)
                            .isInstanceOf(HostException.class)
                            .hasMessageContaining("does not run commands on its own machine"));
        }
    }

    @Test
    void refusesTheAddressOfAnotherMachine() {
        try (var hosts = hosts(true)) {
            assertThatThrownBy(() -> hosts.session(local("192.0.2.99")).forwards("127.0.0.1", 6443))
                    .hasMessageContaining("192.0.2.99 is not an address of the worker's machine");
        }
    }

    private LocalHosts hosts(boolean offered) {
        return new LocalHosts(new SshHosts(SshOptions.withKnownHosts(directory.resolve("known_hosts"))), offered);
    }

    private static HostAddress local(String address) {
        return new HostAddress("node", address, 0, "root", "", "", "", "", "", null, "");
    }
}
