package dev.kubeone.steps.repair;

import dev.kubeone.steps.etcd.EtcdCheck.Member;
import dev.kubeone.steps.plan.HostView;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Direct evidence that a host of the manifest cannot continue as the node or etcd member that it was.
 *
 * @param member the etcd member to remove
 * @param drains whether the node and the API work well enough to evict its pods first
 */
record Defect(HostView host, String why, Optional<Member> member, boolean drains) {

    /** A reinstalled host has nothing to reset. */
    boolean resets() {
        return host.member();
    }

    /** The Nodes that the host was registered as. */
    Stream<String> nodes() {
        var own = host.member() ? Optional.of(host.nodeName()) : host.nodeOfBefore();
        return Stream.concat(own.stream(), member.map(Member::name).stream())
                .filter(name -> !name.isEmpty())
                .distinct();
    }
}
