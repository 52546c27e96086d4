package dev.kubeone.steps.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.kubeone.model.facts.ApiFacts;
import dev.kubeone.model.facts.ApiFacts.NodeFacts;
import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.health.ClusterHealth.EtcdMember;
import dev.kubeone.model.health.ClusterHealth.Node;
import dev.kubeone.model.health.Condition;
import dev.kubeone.model.health.Health;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.steps.Example;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests how the reports of hosts and the API are combined. */
class ClusterHealthTest {
    private static final String MEMBERS = """
            [{"ID":"10","name":"cp-1"},{"ID":"18446744073709551615","name":"cp-2"},\
            {"ID":"30","name":"ip-3","peerURLs":["https://192.0.2.3:2380"]}]""";

    @Test
    void aMemberOnAnUnreachableHostIsUnknownAndIsListedOnce() {
        var members = HealthObserver.etcd(
                "demo",
                List.of(
                        etcd(1, "10", "true", MEMBERS),
                        etcd(2, "18446744073709551615", "true", MEMBERS),
                        unreachable(3)));

        assertThat(members)
                .extracting(
                        EtcdMember::name,
                        EtcdMember::id,
                        EtcdMember::role,
                        each -> each.condition().health())
                .containsExactly(
                        tuple("cp-1", "a", "leader", Health.HEALTHY),
                        tuple("cp-2", "ffffffffffffffff", "follower", Health.HEALTHY),
                        tuple("ip-3", "1e", "", Health.UNKNOWN));
    }

    @Test
    void aHealthyEtcdOutsideTheClusterIsUnhealthy() {
        var members = HealthObserver.etcd(
                "demo",
                List.of(
                        etcd(1, "10", "true", "[{\"ID\":\"10\",\"name\":\"cp-1\"}]"),
                        etcd(2, "77", "true", "[{\"ID\":\"77\",\"name\":\"cp-2\"}]")));

        assertThat(members.get(1).condition())
                .isEqualTo(Condition.unhealthy("its member list differs from that on cp-1"));
    }

    @Test
    void membersWithoutAHostAreListed() {
        var list =
                "[{\"ID\":\"10\",\"name\":\"cp-1\"},{\"ID\":\"2\",\"name\":\"old\"},{\"ID\":\"3\",\"peerURLs\":[\"https://x:1\"]}]";

        assertThat(HealthObserver.etcd("demo", List.of(etcd(1, "10", "false", list))))
                .extracting(EtcdMember::name, each -> each.condition().health())
                .containsExactly(
                        tuple("cp-1", Health.UNHEALTHY),
                        tuple("old", Health.UNKNOWN),
                        tuple("https://x:1", Health.UNHEALTHY));
    }

    @Test
    void anUnreadableEtcdResponseIsUnknown() {
        assertThat(HealthObserver.etcd("demo", List.of(report(1, "etcd.health=<html>")))
                        .get(0)
                        .condition()
                        .health())
                .isEqualTo(Health.UNKNOWN);
    }

    @Test
    void withoutTheApiOnlyDirectEvidenceMakesANodeUnhealthy() {
        var hosts = List.of(
                report(1, "member=true\nkubelet=active\nversion.kubelet=1.34.4"),
                report(2, "member=true\nkubelet=failed"),
                report(3, "hostname=cp-3"),
                unreachable(4));

        assertThat(NodeHealth.of(hosts, ApiFacts.NONE))
                .extracting(Node::version, Node::condition)
                .containsExactly(
                        tuple("1.34.4", Condition.unknown("the Kubernetes API could not be read")),
                        tuple("", Condition.unhealthy("the kubelet is not running")),
                        tuple("", Condition.unhealthy("the host has not joined a cluster")),
                        tuple("", HostReport.UNREACHABLE));
    }

    @Test
    void nodesAreMatchedByNameOrAddressAndOthersAreAppended() {
        var api = ApiFacts.NONE.toBuilder()
                .reachable(true)
                .nodes(List.of(
                        node("machine", "192.0.2.9", true), node("ip-2", "192.0.2.2", false), node("cp-1", "", true)))
                .build();

        assertThat(NodeHealth.of(List.of(report(1, "member=true"), unreachable(2), report(3, "member=true")), api))
                .extracting(Node::name, Node::host, each -> each.condition().health())
                .containsExactly(
                        tuple("cp-1", "cp-1", Health.HEALTHY),
                        tuple("ip-2", "cp-2", Health.UNHEALTHY),
                        tuple("cp-3", "cp-3", Health.UNHEALTHY),
                        tuple("machine", "", Health.HEALTHY));
    }

    private static NodeFacts node(String name, String address, boolean ready) {
        return new NodeFacts(name, ready, false, true, "1.34.4", List.of(address), Map.of(), Map.of(), List.of(), "");
    }

    private static HostReport etcd(int host, String id, String healthy, String members) {
        return report(host, """
                etcd.health={"health":"%s"}
                etcd.status={"header":{"cluster_id":"5","member_id":"%s"},"version":"3.6.5","leader":"10"}
                etcd.members={"members":%s}
                """.formatted(healthy, id, members));
    }

    private static HostReport report(int host, String output) {
        return HostReport.of(host(host), true, output);
    }

    private static HostReport unreachable(int host) {
        return HostReport.failed(host(host), true, new Failure(FailureKind.HOST_UNREACHABLE, "check", "", "down", ""));
    }

    private static HostConfig host(int number) {
        return Example.controlPlane("cp-" + number, "192.0.2." + number);
    }
}
