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
 * etcd 3.6 reads its membership from its database, while earlier versions use a separate store. If the two differ,
 * removed members reappear as zombies and the cluster can lose quorum. See
 * https://etcd.io/blog/2025/zombie_members_upgrade/.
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
                "etcd's database disagrees with its member list, and the etcd version in Kubernetes " + view.version()
                        + " uses the database: " + String.join("; ", member.unlike()),
                "upgrade to etcd 3.5.26 or a later 3.5 release, which repairs this: set the image in"
                        + " /etc/kubernetes/manifests/etcd.yaml on one control plane at a time,"
                        + " and start the upgrade when all members are healthy"));
    }
}
