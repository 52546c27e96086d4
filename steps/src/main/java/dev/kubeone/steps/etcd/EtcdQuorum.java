package dev.kubeone.steps.etcd;

import static dev.kubeone.steps.etcd.EtcdCheck.ETCD;

import dev.kubeone.model.plan.Blocker;
import dev.kubeone.steps.etcd.EtcdCheck.Member;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.plan.Problem;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks that etcd has a quorum, and that the control planes agree on one etcd cluster. */
public final class EtcdQuorum implements Guard {

    @Override
    public List<Blocker> blockers(ClusterView view) {
        return problem(view).map(problem -> blocker("", problem)).stream().toList();
    }

    /** Empty if etcd has a quorum, and also if the facts do not show that it has none. */
    public static Optional<Problem> problem(ClusterView view) {
        var clusters = EtcdCluster.all(view);
        if (clusters.isEmpty()) {
            return withoutData(view).or(() -> lost(view));
        }
        return EtcdCluster.current(view).isPresent() ? Optional.empty() : Optional.of(split(view, clusters));
    }

    /** A member without data exits, and can only join again while the others have a quorum. */
    private static Optional<Problem> withoutData(ClusterView view) {
        var members = EtcdCluster.candidates(view).stream()
                .filter(host -> host.member() || !host.facts().reachable())
                .toList();
        // During an installation, the member may not have started yet.
        var empty = members.stream()
                .filter(host ->
                        host.facts().cluster().complete() && ETCD.of(host).lostItsData())
                .toList();
        if (empty.isEmpty() || empty.size() * 2 < members.size()) {
            return Optional.empty();
        }
        return Problem.of(
                "etcd cannot start on " + hostNames(empty.stream()) + ", because its data is missing",
                "if the data is on a disk that is not mounted, mount it; otherwise run: kubeone-client "
                        + (empty.size() == members.size() ? "restore latest" : "etcd recover --from HOST"));
    }

    private static Optional<Problem> lost(ClusterView view) {
        var hosts = EtcdCluster.candidates(view);
        var voters = hosts.stream()
                .filter(HostView::member)
                .max(Comparator.comparingLong((HostView host) -> ETCD.of(host).generationNumber())
                        .thenComparingInt(host -> ETCD.of(host).members().size()))
                .stream()
                .flatMap(host -> ETCD.of(host).members().stream())
                .filter(Member::votes)
                .sorted(Comparator.comparing(Member::displayName))
                .toList();
        var running = names(voters, member -> hosts.stream().anyMatch(host -> mayRun(host, member)));
        var leaderless = hosts.stream().anyMatch(host -> ETCD.of(host).status().isPresent());
        // Members that merely respond slowly are no evidence, and neither are hosts that only the worker cannot reach.
        if (voters.size() < 2 || (view.facts().api().reachable() && !leaderless)) {
            return Optional.empty();
        }
        var missing = names(voters, member -> !running.contains(member.displayName()));
        if (running.size() > voters.size() / 2) {
            return leaderless
                    ? Problem.of(
                            "etcd has lost quorum: its members (" + String.join(", ", running) + ") elect no leader",
                            "check that the control planes reach each other on port 2380, and run: kubeone-client etcd status")
                    : Optional.empty();
        }
        return Problem.of(
                "etcd has lost quorum: " + running.size() + " of " + voters.size() + " members "
                        + (running.size() == 1 ? "is" : "are") + " running"
                        + (running.isEmpty() ? "" : " (" + String.join(", ", running) + ")"),
                "start etcd on " + String.join(" or ", missing)
                        + "; if they are permanently lost, run: kubeone-client etcd recover; to return to a backup instead,"
                        + " run: kubeone-client restore");
    }

    /** A member that started without a quorum runs, but does not respond. */
    private static boolean mayRun(HostView host, Member member) {
        var facts = ETCD.of(host);
        return facts.status()
                .map(status -> status.memberId().equals(member.id()))
                .orElseGet(() -> host.facts().cluster().etcdData()
                        && (member.name().equals(host.nodeName())
                                || member.isAt(host.config().privateAddress()))
                        && facts.damage().isEmpty()
                        && host.facts().checks().stream()
                                .anyMatch(fact -> fact.key().equals("etcd.unknown")));
    }

    private static List<String> names(List<Member> members, Predicate<Member> which) {
        return members.stream().filter(which).map(Member::displayName).toList();
    }

    private static Problem split(ClusterView view, List<EtcdCluster> clusters) {
        var running = clusters.stream()
                .map(cluster -> "one runs on " + hostNames(cluster.hosts().stream()))
                .collect(Collectors.joining(", "));
        var others = hostNames(EtcdCluster.candidates(view).stream()
                .filter(host -> host.facts().cluster().etcdData())
                .filter(host -> clusters.stream().noneMatch(cluster -> cluster.contains(host))));
        return new Problem(
                "the control planes have the data of different etcd clusters, and it is unknown which is current: "
                        + running + (others.isEmpty() ? "" : ", and the data on " + others + " is not part of it"),
                "compare the members with kubeone-client etcd status; then start the stopped members, or continue from the"
                        + " newest data with kubeone-client etcd recover");
    }

    private static String hostNames(Stream<HostView> hosts) {
        return hosts.map(HostView::name).collect(Collectors.joining(" and "));
    }
}
