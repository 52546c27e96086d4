package dev.kubeone.model.etcd;

import dev.kubeone.model.health.Condition;
import dev.kubeone.model.health.Health;
import java.util.List;

/**
 * An etcd member, or a control plane host that should run one.
 *
 * @param id in hexadecimal, as etcdctl prints it; "" for a host that is not in the member list
 * @param name "" for a member that was added but has not started
 * @param host its name in the manifest, or "" for a member that is not listed there
 * @param role "leader", "follower" or "learner"; "" if unknown
 * @param version "" if the member did not report its status
 * @param condition the result of its health check, which ignores a NOSPACE alarm
 */
public record MemberStatus(
        String id,
        String name,
        String host,
        List<String> peerUrls,
        List<String> clientUrls,
        String role,
        String version,
        long raftTerm,
        long raftIndex,
        long revision,
        EtcdSpace space,
        Condition condition) {
    public static final String LEADER = "leader";
    public static final String FOLLOWER = "follower";
    public static final String LEARNER = "learner";

    public MemberStatus {
        peerUrls = List.copyOf(peerUrls);
        clientUrls = List.copyOf(clientUrls);
    }

    /** Whether it is in etcd's member list. */
    public boolean listed() {
        return !id.isEmpty();
    }

    public boolean votes() {
        return listed() && !role.equals(LEARNER);
    }

    public boolean healthy() {
        return condition.health() == Health.HEALTHY;
    }

    /** Returns the name, or the ID if it has none. */
    public String label() {
        return name.isEmpty() ? id : name;
    }
}
