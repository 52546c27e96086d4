package dev.kubeone.hosts.ssh;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.hosts.HostAddress;
import java.io.IOException;
import java.net.ConnectException;
import org.junit.jupiter.api.Test;

class FailuresTest {

    @Test
    void reportsRefusedConnectionWithoutMessage() {
        assertThat(Failures.reason(new IOException(new ConnectException()))).isEqualTo("ConnectException");
        assertThat(Failures.reason(new ConnectException("Connection refused"))).isEqualTo("Connection refused");
    }

    @Test
    void eachSudoRefusalHasItsOwnFix() {
        var at = new HostAddress("cp-1", "192.0.2.1", 22, "op", "key", "", "", "", "", null, "");

        assertThat(RemoteBash.notRoot(at, "Welcome\nsudo: unable to resolve host a\nsudo: a password is required")
                        .next())
                .contains("passwordless sudo");
        assertThat(RemoteBash.notRoot(at, "Sorry, user op is not allowed to execute 'x'")
                        .next())
                .contains("Allow all commands");
        assertThat(RemoteBash.notRoot(at, "bash: line 1: sudo: command not found")
                        .next())
                .contains("Install sudo");
        assertThat(RemoteBash.notRoot(at, "sudo: /etc/sudoers is world writable")
                        .next())
                .contains("sudo -n true");
        assertThat(RemoteBash.anotherUser(at, "Please login as the user \"ubuntu\" rather than the user \"root\".")
                        .orElseThrow()
                        .next())
                .contains("sshUsername: ubuntu");
    }
}
