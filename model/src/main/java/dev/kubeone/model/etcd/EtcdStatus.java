package dev.kubeone.model.etcd;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.health.Health;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The state of a cluster's etcd, as its members report it on their own hosts.
 *
 * @param clusterId in hexadecimal; "" if no member responded
 * @param members one for each control plane host, followed by the members on no such host
 * @param unreachable why hosts of the manifest could not be checked
 * @param wrongVoters the hosts whose member has, or will restart with, raft voters that differ from the member list
 */
public record EtcdStatus(
        String cluster,
        String clusterId,
        Quorum quorum,
        List<MemberStatus> members,
        List<EtcdAlarm> alarms,
        List<Failure> unreachable,
        List<String> wrongVoters) {

    /** What to do about {@link #wrongVoters}. A member that joins again would get the leader's voters. */
    public static final String VOTERS_REMEDY =
            "do not restart etcd or reboot a control plane; run kubeone-client backup create,"
                    + " then kubeone-client restore latest";

    public enum Quorum {
        /** A member has a leader. */
        PRESENT,
        /** Members respond, and none of them has a leader. */
        LOST,
        /** No member responds. */
        UNKNOWN
    }

    public EtcdStatus {
        members = List.copyOf(members);
        alarms = List.copyOf(alarms);
        unreachable = List.copyOf(unreachable);
        wrongVoters = List.copyOf(wrongVoters);
    }

    /** Returns the worst result of all checks. */
    @JsonProperty(access = JsonProperty.Access.READ_ONLY)
    public Health health() {
        if (quorum == Quorum.LOST || !alarms.isEmpty()) {
            return Health.UNHEALTHY;
        }
        return members.stream()
                .map(member -> member.condition().health())
                .max(Comparator.naturalOrder())
                .orElse(Health.UNKNOWN);
    }

    public boolean raised(String alarm) {
        return alarms.stream().anyMatch(each -> each.type().equals(alarm));
    }

    public List<MemberStatus> voters() {
        return members.stream().filter(MemberStatus::votes).toList();
    }

    /** Returns the number of voting members that a quorum needs. */
    public int majority() {
        return voters().size() / 2 + 1;
    }

    /** Returns the healthy voting members in the order of maintenance: the leader is last. */
    public List<MemberStatus> healthyLeaderLast() {
        return voters().stream()
                .filter(MemberStatus::healthy)
                .sorted(Comparator.comparing(member -> member.role().equals(MemberStatus.LEADER)))
                .toList();
    }

    /**
     * Returns etcd's member list.
     *
     * @param what the action that needs it, as a verb phrase
     * @throws OperatorException if no member responded
     */
    public List<MemberStatus> listed(String what) {
        var listed = members.stream().filter(MemberStatus::listed).toList();
        if (!listed.isEmpty()) {
            return listed;
        }
        if (!unreachable.isEmpty() && unreachable.size() == members.size()) {
            throw new OperatorException(unreachable.get(0));
        }
        throw FailureKind.ETCD.error(
                what,
                cluster,
                "no etcd member responds: " + problems(),
                "check the kubelet and the etcd log under /var/log/pods on the control plane hosts");
    }

    /**
     * Finds a member by its name, its host or its hexadecimal ID.
     *
     * @param what the action that needs it, as a verb phrase
     * @throws OperatorException if there is no such member
     */
    public MemberStatus member(String wanted, String what) {
        var listed = listed(what);
        return listed.stream()
                .filter(member -> !wanted.isEmpty()
                        && List.of(member.name(), member.host(), member.id()).contains(wanted))
                .findFirst()
                .orElseThrow(() -> FailureKind.ETCD.error(
                        what,
                        cluster,
                        "etcd member \"" + wanted + "\" not found",
                        "specify one of: "
                                + listed.stream().map(MemberStatus::label).collect(Collectors.joining(", "))));
    }

    /** Lists the members that are not healthy, each with its reason. */
    public String problems() {
        return members.stream()
                .filter(member -> !member.healthy())
                .map(member -> member.label() + " (" + member.condition().reason() + ")")
                .collect(Collectors.joining(", "));
    }
}
