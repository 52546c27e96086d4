package dev.kubeone.steps.health;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.kubeone.model.health.ClusterHealth.EtcdMember;
import dev.kubeone.model.health.Condition;
import dev.kubeone.steps.etcd.EtcdResponses;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Matches the control plane hosts with etcd's member list. */
final class EtcdMembers {
    private EtcdMembers() {}

    /** Returns a member for each host, followed by the members that belong to none of them. */
    static List<EtcdMember> of(List<HostReport> controlPlanes) {
        // The list of a member without quorum may be outdated.
        var source = controlPlanes.stream()
                .filter(host -> host.etcd("members").has("members"))
                .min(Comparator.comparing(host -> !EtcdResponses.healthy(host.etcd("health"))));
        var unmatched = new ArrayList<JsonNode>();
        source.ifPresent(host -> host.etcd("members").path("members").forEach(unmatched::add));
        var members = new ArrayList<EtcdMember>();
        for (var host : controlPlanes) {
            var listed = unmatched.stream().filter(member -> is(host, member)).findFirst();
            listed.ifPresent(unmatched::remove);
            var condition =
                    listed.isEmpty() && source.isPresent() && !ownId(host).isEmpty()
                            ? Condition.unhealthy(
                                    "not in the member list of " + source.get().name())
                            : condition(host);
            members.add(member(host, listed.orElseGet(MissingNode::getInstance), condition));
        }
        unmatched.forEach(member -> members.add(withoutHost(member)));
        return members;
    }

    private static String ownId(HostReport host) {
        return host.etcd("members").path("header").path("member_id").asText();
    }

    private static boolean is(HostReport host, JsonNode member) {
        if (!ownId(host).isEmpty()) {
            return ownId(host).equals(member.path("ID").asText());
        }
        var address = member.path("peerURLs").path(0).asText().replaceAll("^\\w+://\\[?|]?:\\d+$", "");
        return member.path("name").asText().equals(host.nodeName()) || host.hasAddress(address);
    }

    private static Condition condition(HostReport host) {
        var health = host.etcd("health");
        if (!health.has("health")) {
            return host.condition("etcd");
        }
        return EtcdResponses.healthy(health)
                ? Condition.HEALTHY
                : Condition.unhealthy("its health check failed" + EtcdResponses.reason(health));
    }

    private static EtcdMember member(HostReport host, JsonNode listed, Condition condition) {
        var status = host.etcd("status");
        var id = listed.path("ID").asText(ownId(host));
        return new EtcdMember(
                listed.path("name").asText(host.nodeName()),
                host.name(),
                hexadecimal(id),
                role(listed, id, status.path("leader").asText()),
                status.path("version").asText(host.version("etcd").replaceFirst("-\\d+$", "")),
                condition);
    }

    private static String role(JsonNode listed, String id, String leader) {
        if (listed.path("isLearner").asBoolean()) {
            return "learner";
        }
        if (leader.isEmpty() || id.isEmpty()) {
            return "";
        }
        return leader.equals(id) ? "leader" : "follower";
    }

    private static EtcdMember withoutHost(JsonNode member) {
        // A member gets its name when it starts.
        var started = !member.path("name").asText().isEmpty();
        return new EtcdMember(
                started
                        ? member.path("name").asText()
                        : member.path("peerURLs").path(0).asText(),
                "",
                hexadecimal(member.path("ID").asText()),
                role(member, "", ""),
                "",
                started
                        ? Condition.unknown("it is not on a control plane host of the manifest")
                        : Condition.unhealthy("it was added but has not started"));
    }

    private static String hexadecimal(String id) {
        return id.matches("\\d+") ? new BigInteger(id).toString(16) : id;
    }
}
