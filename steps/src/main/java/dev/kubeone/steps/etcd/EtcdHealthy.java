package dev.kubeone.steps.etcd;

import dev.kubeone.model.facts.SafetyFacts.EtcdFacts;
import dev.kubeone.model.facts.SafetyFacts.Probe;
import dev.kubeone.model.plan.Blocker;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.Problem;
import java.util.List;
import java.util.stream.Stream;

/**
 * Checks that etcd can tolerate the loss of one member: all members are healthy, agree on the membership, and have no
 * alarms.
 */
public final class EtcdHealthy implements Guard {
    public static final String SEE_LOG = "check its log under /var/log/pods on the host";

    @Override
    public List<Blocker> blockers(ClusterView view) {
        return members(view).stream()
                .flatMap(member -> Stream.concat(
                        state(view, member), member.alarms().stream().map(alarm -> raised(member, alarm))))
                .toList();
    }

    @Override
    public List<String> warnings(ClusterView view) {
        var members = members(view);
        var spare = members.size() == 1 || members.size() == 2
                ? Stream.of("etcd has " + members.size() + (members.size() == 1 ? " member" : " members")
                        + ", so the API is unavailable while a control plane restarts")
                : Stream.<String>empty();
        return spare.toList();
    }

    private static List<EtcdFacts> members(ClusterView view) {
        return view.facts().api().safety().etcd();
    }

    private Stream<Blocker> state(ClusterView view, EtcdFacts member) {
        var unknown = member.whyUnknown(Probe.MEMBER);
        if (unknown.isPresent()) {
            return Stream.of(blocker(member.host(), Problem.unknown("etcd", unknown.get())));
        }
        return member.problem().isEmpty() ? known(member, joined(view)) : unhealthy(member);
    }

    /** Control planes join after an upgrade. */
    private static int joined(ClusterView view) {
        return (int) view.controlPlanes().stream()
                .filter(host -> host.member()
                        || !host.facts().reachable()
                        || members(view).stream()
                                .anyMatch(member -> member.host().equals(host.name())))
                .count();
    }

    private Stream<Blocker> unhealthy(EtcdFacts member) {
        if (member.problem().contains("ALARM")) {
            return Stream.of(blocker(
                    member.host(),
                    "etcd has raised an alarm and is read-only: " + member.problem(),
                    EtcdCheck.disarm(member.problem())));
        }
        return Stream.of(blocker(
                member.host(),
                "the host's etcd member is unhealthy: " + member.problem(),
                SEE_LOG + "; no other member can be restarted while one is down"));
    }

    private Stream<Blocker> known(EtcdFacts member, int wanted) {
        return member.members() == wanted
                ? Stream.empty()
                : Stream.of(blocker(
                        member.host(),
                        "the host's etcd member lists " + member.members() + " started members, but there are " + wanted
                                + " control planes",
                        "run kubeone-client apply --remove-hosts with the current version in the manifest"));
    }

    private Blocker raised(EtcdFacts member, String alarm) {
        return blocker(member.host(), "etcd has raised the alarm " + alarm, EtcdCheck.disarm(alarm));
    }
}
