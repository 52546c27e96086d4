package dev.kubeone.steps.etcd.space;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kubeone.hosts.Command;
import dev.kubeone.hosts.CommandResult;
import dev.kubeone.hosts.HostException;
import dev.kubeone.hosts.HostSession;
import dev.kubeone.hosts.Job;
import dev.kubeone.hosts.JobResult;
import dev.kubeone.model.etcd.EtcdStatus;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.health.Health;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.steps.Example;
import dev.kubeone.steps.step.Progress;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the states that a real etcd on this machine cannot be brought into. The lab module tests the others. */
class EtcdMaintainerTest {
    private final Map<String, String> reports = new TreeMap<>();
    private final List<String> requests = new ArrayList<>();
    private final Map<String, String> activities = new TreeMap<>();
    private final List<HostConfig> hosts = IntStream.rangeClosed(1, 3)
            .mapToObj(n -> Example.controlPlane("cp-" + n, "192.0.2.1" + n))
            .toList();
    private final EtcdGateway gateway = new EtcdGateway("demo", hosts, this::respond);
    private final EtcdMaintainer etcd = maintainer("192.0.2.10", line -> {});

    @BeforeEach
    void healthy() {
        IntStream.rangeClosed(1, 3).forEach(n -> reports.put("cp-" + n, """
                etcd.name=cp-%1$d
                etcd.free=5000000000
                etcd.status={"header":{"cluster_id":"10","member_id":"%1$d"},"leader":"1","dbSizeInUse":"1000000000"}
                etcd.members={"members":[{"ID":"1","name":"cp-1"},{"ID":"2","name":"cp-2"},{"ID":"3","name":"cp-3"}]}
                etcd.health={"health":"true"}
                """.formatted(n)));
    }

    @Test
    void needsDiskSpaceForASecondCopyEvenIfForced() {
        reports.merge("cp-2", "etcd.free=900000000\n", String::concat);

        assertThatThrownBy(() -> etcd.defragment("cp-2", true, ""))
                .hasMessageContaining("has 900 MB free, but a second copy of the database needs 1164 MB");
        assertThat(requests).isEmpty();
    }

    @Test
    void aTimeoutIsUnknownAndDoesNotCountAsHealthy() {
        reports.put("cp-3", "etcd.name=cp-3\netcd.failed.status=28 Operation timed out\n");

        assertThat(gateway.status().health()).isEqualTo(Health.UNKNOWN);
        assertThatThrownBy(() -> etcd.defragment("cp-2", false, ""))
                .hasMessageContaining("cp-3 (its status request failed: Operation timed out)");
        assertThat(requests).isEmpty();
    }

    @Test
    void aMemberOfAnotherClusterIsNotMaintained() {
        reports.put("cp-1", reports.get("cp-1").replace("\"10\"", "\"11\""));

        assertThat(gateway.status().clusterId()).isEqualTo("a");
        assertThatThrownBy(() -> etcd.defragment("cp-1", true, "")).hasMessageContaining("different etcd cluster, b");
        assertThat(requests).isEmpty();
    }

    @Test
    void reportsTheSshFailureIfNoHostIsReachable() {
        reports.clear();

        assertThat(gateway.status().quorum()).isEqualTo(EtcdStatus.Quorum.UNKNOWN);
        assertThatThrownBy(() -> etcd.disarm("", false))
                .isInstanceOfSatisfying(
                        OperatorException.class,
                        e -> assertThat(e.failure().kind()).isEqualTo(FailureKind.HOST_UNREACHABLE));
    }

    @Test
    void aResponseThatIsNotJsonIsAFailure() {
        assertThatThrownBy(etcd::compact).hasMessageContaining("unexpected response: 404 page not found");
        assertThat(requests).containsExactly("cp-2 /v3/kv/compaction");
    }

    @Test
    void withdrawsTheApiServerOnlyIfClientsHaveAnotherOne() {
        activities.put("cp-2", "serving");
        etcd.defragment("cp-2", false, "");
        activities.put("cp-3", "serving");
        etcd.defragment("cp-2", false, "");
        etcd.defragment("cp-1", false, "");
        maintainer("192.0.2.13", line -> {}).defragment("cp-3", false, "");

        assertThat(requests)
                .containsExactly(
                        "cp-2 {WITHDRAW=false}",
                        "cp-2 {WITHDRAW=true}",
                        "cp-1 {WITHDRAW=false}",
                        "cp-3 {WITHDRAW=false}");
    }

    @Test
    void keepsTheApiServerOfAFullEtcd() {
        activities.putAll(Map.of("cp-2", "serving", "cp-3", "serving"));
        reports.replaceAll(
                (host, report) -> report.replace("\"leader\"", "\"errors\":[\"memberID:1 alarm:NOSPACE\"],\"leader\""));

        etcd.defragment("cp-2", false, "");

        assertThat(requests).containsExactly("cp-2 {WITHDRAW=false}");
    }

    @Test
    void waitsForAJobThatOutlivedItsWorker() {
        activities.put("cp-3", "defragmenting");

        maintainer("", line -> {
                    requests.add(line);
                    activities.clear();
                })
                .defragment("cp-2", false, "");

        assertThat(requests)
                .containsExactly(
                        "waiting for an earlier defragmentation to finish: it is running on cp-3",
                        "defragmenting cp-2",
                        "cp-2 {WITHDRAW=false}");
    }

    private EtcdMaintainer maintainer(String endpoint, Progress progress) {
        return new EtcdMaintainer(gateway, new DefragmentJobs(hosts, this::session, endpoint), progress);
    }

    private HostSession session(HostConfig host) {
        return (HostSession) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {HostSession.class}, (proxy, method, arguments) -> {
                    if (arguments[0] instanceof Job job) {
                        requests.add(host.displayName() + " " + job.environment());
                        return new JobResult(0, List.of(), Duration.ZERO, false);
                    }
                    return new CommandResult(0, activities.getOrDefault(host.displayName(), ""), "");
                });
    }

    private CommandResult respond(HostConfig host, Command command) {
        var name = host.displayName();
        if (!reports.containsKey(name)) {
            throw new HostException(HostException.Kind.UNREACHABLE, name, "no route to host", "", null);
        }
        if (command.name().equals("etcd-state")) {
            return new CommandResult(0, reports.get(name), "");
        }
        requests.add(name + " " + command.environment().get("REQUEST_PATH"));
        return new CommandResult(0, "404 page not found\n", "");
    }
}
