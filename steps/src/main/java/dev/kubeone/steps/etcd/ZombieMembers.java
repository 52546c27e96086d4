package dev.kubeone.steps.etcd;

import dev.kubeone.catalog.releases.KubernetesReleases;
import dev.kubeone.model.facts.SafetyFacts.EtcdFacts;
import dev.kubeone.model.facts.SafetyFacts.Probe;
import dev.kubeone.model.plan.Blocker;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.Problem;
import java.util.List;
import java.util.Optional;

/**
 * etcd 3.6 takes for members what its database holds, where earlier ones go by another record: members that were removed
 * come back as zombies, and the cluster may lose its quorum. See https://etcd.io/blog/2025/zombie_members_upgrade/.
 */
public final class ZombieMembers implements Guard {
    @Override
    public List<Blocker> blockers(ClusterView view) {
        var stays = KubernetesReleases.bundled()
                .of(view.version())
                .filter(release -> release.etcd().startsWith("3.5."))
                .isPresent();
        return stays
                ? List.of()
                : view.facts().api().safety().etcd().stream()
                        .flatMap(member -> blocker(view, member).stream())
                        .toList();
    }

    private Optional<Blocker> blocker(ClusterView view, EtcdFacts member) {
        if (member.unlike().isEmpty()) {
            return member.whyUnknown(Probe.DATABASE)
                    .map(why -> blocker(member.host(), Problem.unknown("the members in etcd's database", why)));
        }
        return Optional.of(blocker(
                member.host(),
                "etcd's database disagrees with its members, and the etcd of Kubernetes " + view.version()
                        + " goes by the database: " + String.join("; ", member.unlike()),
                "let etcd 3.5.26 or a later 3.5 correct it: set its image in"
                        + " /etc/kubernetes/manifests/etcd.yaml, on one control plane after the other;"
                        + " when all members are healthy, start the upgrade"));
    }
}
