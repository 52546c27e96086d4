package dev.kubeone.steps.etcd.data;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a reachable control plane host reports about its etcd member. IDs are hexadecimal.
 *
 * @param name the member's name in its static pod manifest, or ""
 * @param peerUrl its peer URL there, or ""
 * @param state empty if the host has no data, if there is a problem, or if a stopped member was not inspected
 * @param problem why the state is unknown, or ""
 * @param led the members, of those that it knows, that responded and have a leader
 */
public record MemberData(
        String host,
        long generation,
        String name,
        String peerUrl,
        Optional<State> state,
        String problem,
        List<Led> led) {

    /**
     * @param index the last applied raft index
     * @param revision 0 if the member does not respond
     * @param voters the names of the voting members, by ID
     */
    public record State(
            String clusterId,
            String memberId,
            boolean responds,
            long index,
            long revision,
            Map<String, String> voters) {}

    /** A member that has a leader, and therefore quorum. */
    public record Led(String clusterId, String memberId) {}

    public static MemberData unknown(String host, String problem) {
        return new MemberData(host, 0, "", "", Optional.empty(), problem, List.of());
    }

    public boolean responds() {
        return state.filter(State::responds).isPresent();
    }
}
