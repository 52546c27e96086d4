package dev.kubeone.hosts.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kubeone.hosts.Command;
import dev.kubeone.hosts.HostAddress;
import dev.kubeone.hosts.HostException;
import dev.kubeone.hosts.HostException.Kind;
import dev.kubeone.testing.DevServer;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

class CommandIT extends SshTestBase {
    @Test
    void returnsOutputsAndExitCode() {
        var result = run(server.address(), "set -euo pipefail\necho out\necho err >&2\nexit 7\n");

        assertThat(result.stdout()).isEqualTo("out\n");
        assertThat(result.stderr()).isEqualTo("err\n");
        assertThat(result.exitCode()).isEqualTo(7);
    }

    @Test
    void handsVariablesOnUnchanged() {
        var value = "it's \"quoted\" $HOME `id`\nsecond line\n äöü";
        var command = new Command("Test", "printf %s \"$VALUE\"", Map.of("VALUE", value), Duration.ofSeconds(30));

        assertThat(hosts.session(server.address()).run(command).stdout()).isEqualTo(value);
    }

    @Test
    void showsNothingOfTheScriptInTheListOfProcesses() {
        var script = "marker=visible-${VALUE:+marker}; cat /proc/[0-9]*/cmdline 2>/dev/null | tr '\\0' ' '";
        var command = new Command("Test", script, Map.of("VALUE", "planted-secret"), Duration.ofSeconds(30));

        assertThat(hosts.session(server.address()).run(command).stdout())
                .contains("kubeone-ready")
                .doesNotContain("planted-secret")
                .doesNotContain("visible-");
    }

    @Test
    void disconnectsWhenIdleAndReconnectsOnDemand() throws Exception {
        try (var quick = new SshHosts(
                strict().acceptingNewHostKeys(), () -> "", Duration.ofMillis(300), Duration.ofMillis(50))) {
            assertThat(run(quick, server.address(), "sleep 2; echo one").stdout())
                    .as("what runs is not idle")
                    .isEqualTo("one\n");
            assertThat(server.logins()).isEqualTo(1);
            Awaitility.await("a second login, after a pause in which nobody asked")
                    .pollInterval(Duration.ofSeconds(1))
                    .atMost(Duration.ofSeconds(20))
                    .until(() ->
                            run(quick, server.address(), "echo two").stdout().equals("two\n") && server.logins() == 2);
        }
    }

    @Test
    void givesScriptNoStdin() {
        assertThat(run(server.address(), "cat; echo end").stdout()).isEqualTo("end\n");
    }

    @Test
    void killsWhatTakesTooLong() throws Exception {
        var pid = server.file("pid");
        var command =
                new Command("Sleep", "echo $$ >" + pid + "; sleep 60; echo late", Map.of(), Duration.ofMillis(1500));

        assertThatExceptionOfType(HostException.class)
                .isThrownBy(() -> hosts.session(server.address()).run(command))
                .matches(failure -> failure.kind() == Kind.TIMED_OUT)
                .withMessageContaining("Sleep on server (");
        var process = ProcessHandle.of(Long.parseLong(Files.readString(pid).strip()));
        Awaitility.await()
                .atMost(Duration.ofSeconds(5))
                .until(() -> process.isEmpty() || !process.get().isAlive());
    }

    @Test
    void keepsFourMebibytesOfABigOutput() {
        var result = run(server.address(), "head -c 9000000 /dev/zero | tr '\\0' x; head -c 5000000 /dev/zero >&2");

        assertThat(result.exitCode()).isZero();
        assertThat(result.stderr()).hasSize(BoundedBytes.LIMIT);
        assertThat(result.stdout())
                .hasSizeBetween(BoundedBytes.LIMIT - 100, BoundedBytes.LIMIT)
                .startsWith("xxx");
    }

    @Test
    void sharesOneConnectionAmongMany() throws Exception {
        var many = IntStream.range(0, 25)
                .mapToObj(i -> CompletableFuture.supplyAsync(
                        () -> run(server.address(), "sleep 0.1; echo " + i).stdout()))
                .toList();

        for (int i = 0; i < 25; i++) {
            assertThat(many.get(i).get(60, TimeUnit.SECONDS)).isEqualTo(i + "\n");
        }
        assertThat(server.logins()).isEqualTo(1);
    }

    @Test
    void noticesACutConnectionAndDialsAgain() throws Exception {
        var session = hosts.session(server.address());
        var started = server.file("started");
        var command = new Command("Sleep", "touch " + started + "; sleep 30", Map.of(), Duration.ofSeconds(40));
        var running = CompletableFuture.supplyAsync(() -> session.run(command));
        Awaitility.await().until(() -> Files.exists(started));

        server.cutConnections();

        assertThatExceptionOfType(ExecutionException.class)
                .isThrownBy(() -> running.get(10, TimeUnit.SECONDS))
                .withMessageContaining("lost the connection while running Sleep");
        assertThat(run(server.address(), "echo back").stdout()).isEqualTo("back\n");
    }

    @Test
    void dialsAgainAfterAnIdleConnectionBroke() {
        run(server.address(), "true");
        server.cutConnections();

        assertThat(run(server.address(), "echo back").stdout()).isEqualTo("back\n");
    }

    @Test
    void returnsAtOnceWhenInterrupted() throws Exception {
        var started = server.file("started");
        var caught = new CompletableFuture<HostException>();
        var thread = new Thread(() -> {
            try {
                run(server.address(), "touch " + started + "; sleep 20");
            } catch (HostException e) {
                caught.complete(e);
            }
        });
        thread.start();
        Awaitility.await().until(() -> Files.exists(started));

        thread.interrupt();

        assertThat(caught.get(2, TimeUnit.SECONDS)).hasMessageContaining("was interrupted");
    }

    @Test
    void goesThroughABastion() throws Exception {
        try (var bastion = SshServer.start(directory.resolve("bastion"))) {
            var address = at().through(bastion.address()).build();

            assertThat(run(address, "echo in; echo ${SSH_CONNECTION%% *}").stdout())
                    .startsWith("in\n");
            assertThat(bastion.logins()).isEqualTo(1);
            bastion.cutConnections();
            assertThat(run(address, "echo back").stdout()).isEqualTo("back\n");
            assertThat(bastion.logins()).isEqualTo(2);
        }
    }

    /** In this case, nothing on the host enforces the timeout. */
    @Test
    void hangingLoginTimesOut() throws Exception {
        try (var hanging = SshServer.start(directory.resolve("hanging"), "ForceCommand exec sleep 120")) {
            var command = new Command("Look", "true", Map.of(), Duration.ofSeconds(1));
            var began = System.nanoTime();

            assertThatThrownBy(() -> hosts.session(hanging.address()).run(command))
                    .hasMessageContaining("Look on server")
                    .isInstanceOfSatisfying(
                            HostException.class, e -> assertThat(e.next()).contains(".bashrc"));
            assertThat(Duration.ofNanos(System.nanoTime() - began)).isLessThan(Duration.ofSeconds(40));
        }
    }

    @Test
    void reportsBastionRefusal() throws Exception {
        try (var bastion = SshServer.start(directory.resolve("bastion"), "AllowTcpForwarding no")) {
            var address = at().through(bastion.address()).build();

            assertThatThrownBy(() -> run(address, "true"))
                    .hasMessageContaining("the bastion does not allow TCP forwarding")
                    .isInstanceOfSatisfying(
                            HostException.class, e -> assertThat(e.next()).contains("AllowTcpForwarding"));
        }
    }

    @Test
    void reportsNoCommonAlgorithm() throws Exception {
        var modern = "KexAlgorithms sntrup761x25519-sha512@openssh.com";
        try (var other = SshServer.start(directory.resolve("modern"), modern)) {
            assertThatThrownBy(() -> run(other.address(), "true"))
                    .hasMessageContaining("offers no algorithm that this client supports")
                    .isInstanceOfSatisfying(
                            HostException.class, e -> assertThat(e.next()).contains("KexAlgorithms"));
        }
    }

    @Test
    void reportsClosedPort() throws Exception {
        var dead = new HostAddress(
                "cp-9",
                "127.0.0.1",
                DevServer.freePort(),
                "op",
                server.file("user_key").toString(),
                "",
                "",
                "",
                "",
                null,
                "");

        assertRefused(dead, Kind.UNREACHABLE)
                .withMessageContaining("cp-9 (op@127.0.0.1:")
                .withMessageContaining("Connection refused");
        assertRefused(at().through(dead).build(), Kind.UNREACHABLE).withMessageContaining("cp-9 (op@127.0.0.1:");
    }

    @Test
    void reportsUnknownHostName() {
        var nowhere = new HostAddress(
                "cp-9",
                "no-such-host.invalid",
                22,
                "op",
                server.file("user_key").toString(),
                "",
                "",
                "",
                "",
                null,
                "");

        assertRefused(nowhere, Kind.UNREACHABLE).withMessageContaining("cannot be resolved");
    }

    @Test
    void reportsLoginWithoutShell() throws Exception {
        try (var other = SshServer.start(directory.resolve("nologin"), "ForceCommand /usr/sbin/nologin")) {
            assertRefused(other.address(), Kind.NO_SUDO)
                    .withMessageContaining("did not run the command: \"This account is currently not available.");
        }
    }

    @Test
    void reportsKeyAloneInsufficient() throws Exception {
        try (var other = SshServer.start(directory.resolve("two"), "AuthenticationMethods publickey,publickey")) {
            assertRefused(other.address(), Kind.AUTHENTICATION_REJECTED)
                    .withMessageContaining("does not accept public key authentication alone");
        }
    }

    @Test
    void commandsTakeTurnsWhereAHostAllowsOneSession() throws Exception {
        try (var other = SshServer.start(directory.resolve("one"), "MaxSessions 1")) {
            var all = Stream.of("sleep 2", "sleep 2", "true", "true")
                    .map(script -> CompletableFuture.supplyAsync(
                            () -> run(other.address(), script), work -> new Thread(work).start()))
                    .toList();

            for (var each : all) {
                assertThat(each.get(60, TimeUnit.SECONDS).exitCode()).isZero();
            }
        }
    }

    @Test
    void reportsRefusedSession() throws Exception {
        try (var other = SshServer.start(directory.resolve("none"), "MaxSessions 0")) {
            assertRefused(other.address(), Kind.UNREACHABLE)
                    .matches(failure -> failure.next().contains("MaxSessions"));
        }
    }
}
