package dev.kubeone.steps.recover;

import dev.kubeone.steps.etcd.data.MemberData;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Problem;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The etcd members on the reachable control planes, and the choice of the one to recover from. */
public record Survivors(List<MemberData> members) {

    private static final String FROM = "choose the survivor yourself: kubeone-client etcd recover --from HOST";
    private static final String RESTORE =
            "start another control plane, or restore a backup: kubeone-client restore latest";

    /** A voting member whose data can be read. */
    public record Candidate(MemberData data, MemberData.State state) {

        public String host() {
            return data.host();
        }

        String text() {
            return host() + " (raft index " + state.index() + (state.responds() ? ")" : ", read from its files)");
        }
    }

    public static Survivors of(ClusterView view) {
        return view.inspected(Survivors.class).orElse(new Survivors(List.of()));
    }

    /** The requested host, or the candidate with the highest raft index. */
    public Optional<Candidate> chosen(String from) {
        return candidates().stream()
                .filter(candidate -> from.isEmpty() || candidate.host().equals(from))
                .findFirst();
    }

    /** Newest data first. Members that an earlier recovery or restore left behind do not count. */
    List<Candidate> candidates() {
        var all = members.stream()
                .flatMap(member -> member.state().map(state -> new Candidate(member, state)).stream())
                .filter(member ->
                        member.state().voters().containsKey(member.state().memberId()))
                .toList();
        return all.stream()
                .filter(member -> all.stream().noneMatch(other -> supersedes(other, member)))
                .sorted(Comparator.comparingLong(
                                (Candidate member) -> member.state().index())
                        .reversed())
                .toList();
    }

    /** A host that joined after a recovery has no generation, but the recovered member knows it. */
    private static boolean supersedes(Candidate one, Candidate other) {
        return one.data().generation() > other.data().generation()
                && !one.state().voters().containsKey(other.state().memberId());
    }

    /** Returns why no survivor can be chosen, if so. */
    Optional<Problem> obstacle(String from) {
        var unknown = members.stream()
                .filter(member -> !member.problem().isEmpty()
                        && (from.isEmpty() || member.host().equals(from)))
                .map(member -> member.host() + " (" + member.problem() + ")")
                .collect(Collectors.joining(", "));
        if (!unknown.isEmpty()) {
            return Problem.of(
                    "could not check the etcd data on " + unknown,
                    candidates().isEmpty() ? RESTORE : "it may be the newest; to recover without it, " + FROM);
        }
        if (candidates().isEmpty()) {
            return Problem.of("no reachable control plane has the data of a voting etcd member", RESTORE);
        }
        if (chosen(from).isEmpty()) {
            return Problem.of(
                    from + " is not a reachable control plane with the data of a current, voting etcd member",
                    "pass one of these to --from: " + texts(candidates()));
        }
        return from.isEmpty() && severalClusters()
                ? Problem.of(
                        "the members belong to different etcd clusters, so their data cannot be compared: "
                                + candidates().stream()
                                        .map(member -> member.text() + " in a cluster of "
                                                + member.state().voters().size())
                                        .collect(Collectors.joining(", ")),
                        FROM)
                : Optional.empty();
    }

    /** A first member that lost its data founds a new cluster with the old IDs, so the member lists are compared too. */
    boolean severalClusters() {
        var states = candidates().stream().map(Candidate::state).toList();
        return states.stream()
                .anyMatch(one -> states.stream()
                        .anyMatch(other -> !one.clusterId().equals(other.clusterId())
                                || !one.voters().containsKey(other.memberId())));
    }

    /** The names of the members of the survivor's cluster that have a leader. */
    List<String> withQuorum(Candidate survivor) {
        var state = survivor.state();
        var alone = members.stream()
                .flatMap(member -> member.state().stream())
                .filter(other -> other.voters().size() == 1 && !other.equals(state))
                .map(MemberData.State::memberId)
                .toList();
        return members.stream()
                .flatMap(member -> member.led().stream())
                .filter(led -> led.clusterId().equals(state.clusterId()) && !alone.contains(led.memberId()))
                .flatMap(led -> Stream.ofNullable(state.voters().get(led.memberId())))
                .distinct()
                .sorted()
                .toList();
    }

    static String texts(List<Candidate> candidates) {
        return candidates.stream().map(Candidate::text).collect(Collectors.joining(", "));
    }
}
