package dev.kubeone.steps.etcd.space;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kubeone.hosts.Command;
import dev.kubeone.hosts.CommandResult;
import dev.kubeone.hosts.HostException;
import dev.kubeone.model.etcd.EtcdStatus;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.health.Health;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.steps.Example;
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
    private final EtcdGateway gateway = new EtcdGateway(
            "demo",
            IntStream.rangeClosed(1, 3)
                    .mapToObj(n -> Example.controlPlane("cp-" + n, "192.0.2.1" + n))
                    .toList(),
            this::respond);
    private final EtcdMaintainer etcd = new EtcdMaintainer(gateway, line -> {});

    @BeforeEach
    void healthy() {
        IntStream.rangeClosed(1, 3).forEach(n -> reports.put("cp-" + n, """
                name=cp-%1$d
                free=5000000000
                status={"header":{"cluster_id":"10","member_id":"%1$d"},"leader":"1","dbSizeInUse":"1000000000"}
                members={"members":[{"ID":"1","name":"cp-1"},{"ID":"2","name":"cp-2"},{"ID":"3","name":"cp-3"}]}
                health={"health":"true"}
                """.formatted(n)));
    }

    @Test
    void needsDiskSpaceForASecondCopyEvenIfForced() {
        reports.merge("cp-2", "free=900000000\n", String::concat);

        assertThatThrownBy(() -> etcd.defragment("cp-2", true, ""))
                .hasMessageContaining("has 900 MB free, but a second copy of the database needs 1164 MB");
        assertThat(requests).isEmpty();
    }

    @Test
    void aTimeoutIsUnknownAndDoesNotCountAsHealthy() {
        reports.put("cp-3", "name=cp-3\nfailed.status=28 Operation timed out\n");

        assertThat(gateway.status().health()).isEqualTo(Health.UNKNOWN);
        assertThatThrownBy(() -> etcd.defragment("cp-2", false, ""))
                .hasMessageContaining("cp-3 (could not check its status: Operation timed out)");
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
        assertThatThrownBy(() -> etcd.defragment("cp-2", false, ""))
                .hasMessageContaining("unexpected response: 404 page not found");
        assertThat(requests).containsExactly("cp-2 /v3/maintenance/defragment");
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
