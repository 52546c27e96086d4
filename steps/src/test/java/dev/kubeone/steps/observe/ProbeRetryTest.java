package dev.kubeone.steps.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.catalog.os.OsCatalog;
import dev.kubeone.hosts.Command;
import dev.kubeone.hosts.CommandResult;
import dev.kubeone.hosts.HostAddress;
import dev.kubeone.hosts.HostException;
import dev.kubeone.hosts.HostSession;
import dev.kubeone.hosts.Hosts;
import dev.kubeone.hosts.Job;
import dev.kubeone.hosts.JobResult;
import dev.kubeone.hosts.OutputListener;
import dev.kubeone.hosts.Tunnel;
import dev.kubeone.model.facts.HostFacts;
import dev.kubeone.model.facts.SafetyFacts.EtcdFacts;
import dev.kubeone.model.facts.SafetyFacts.Probe;
import dev.kubeone.steps.Example;
import dev.kubeone.steps.secrets.Secrets;
import java.io.OutputStream;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** A probe that fails or times out is retried once, and is unknown if it fails again. */
class ProbeRetryTest {
    private static final String TIMEOUT = "timeout";
    private static final String HEALTHY = """
            etcd.health={"health":"true"}
            etcd.members={"members":[{"ID":"1","name":"cp-1"}]}
            etcd.status={"header":{"member_id":"1"},"leader":"1"}
            """;

    @Test
    void aHostIsLostOnlyIfItsBaseFactsAreMissing() {
        assertThat(host("check.disk=incomplete\tthe filesystems\ttimed out after 30 s")
                        .reachable())
                .isTrue();
        assertThat(host("check.host=incomplete\tthe host\ttimed out after 60 s")
                        .silence()
                        .why())
                .isEqualTo("timed out after 60 s");
        assertThat(host(TIMEOUT).reachable()).isFalse();
    }

    @Test
    void aConclusiveObservationIsNotRepeated() {
        assertThat(host("os.id=debian").os().id()).isEqualTo("debian");
        assertThat(etcd(HEALTHY).members()).isEqualTo(1);
    }

    @Test
    void etcdIsCheckedAgain() {
        assertThat(etcd(TIMEOUT, HEALTHY).unknown()).isEmpty();

        var twice = etcd(TIMEOUT, TIMEOUT);
        assertThat(twice.problem()).isEmpty();
        assertThat(twice.whyUnknown(Probe.MEMBER)).contains("the command timed out");
    }

    private static HostFacts host(String... outputs) {
        return new HostObserver(new Scripted(List.of(outputs).iterator()), OsCatalog.shipped())
                .observe(Example.manifest(), Example.manifest().leader(), Secrets.WITHOUT_KEY);
    }

    private static EtcdFacts etcd(String... outputs) {
        return new SafetyObserver(new Scripted(List.of(outputs).iterator()))
                .states(List.of(Example.manifest().leader()))
                .get(0)
                .etcd();
    }

    /** A fake host that returns these outputs in order. An extra command fails the test. */
    private record Scripted(Iterator<String> outputs) implements Hosts, HostSession {
        @Override
        public CommandResult run(Command command) {
            var output = outputs.next();
            if (output.equals(TIMEOUT)) {
                throw new HostException(HostException.Kind.TIMED_OUT, "cp-1", "the command timed out", "retry", null);
            }
            return new CommandResult(0, output + "\n", "");
        }

        @Override
        public HostSession session(HostAddress address) {
            return this;
        }

        @Override
        public boolean forwards(String remoteHost, int remotePort) {
            return true;
        }

        @Override
        public HostAddress address() {
            throw new UnsupportedOperationException();
        }

        @Override
        public CommandResult stream(Command command, OutputStream sink) {
            throw new UnsupportedOperationException();
        }

        @Override
        public CommandResult upload(Command command, Consumer<OutputStream> source) {
            throw new UnsupportedOperationException();
        }

        @Override
        public JobResult runJob(Job job, OutputListener output) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Tunnel openTunnel(String remoteHost, int remotePort) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void close() {}
    }
}
