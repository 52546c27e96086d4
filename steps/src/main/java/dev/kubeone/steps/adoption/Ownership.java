package dev.kubeone.steps.adoption;

import dev.kubeone.model.facts.HostFacts;
import dev.kubeone.model.plan.Blocker;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.plan.Problem;
import java.util.List;
import java.util.Optional;

/** Determines whether the hosts run a cluster that has yet to be adopted, and blocks the run if so. */
public final class Ownership implements Guard {
    /** Whether a control plane host runs a cluster, and none has a cluster that a run created or adopted. */
    public static boolean isForeign(List<HostFacts> controlPlanes) {
        var clusters = controlPlanes.stream().map(HostFacts::cluster).toList();
        return clusters.stream().anyMatch(cluster -> cluster.adminConf() || cluster.kubeletConf())
                && clusters.stream()
                        .noneMatch(cluster -> cluster.any() && !cluster.owner().isEmpty());
    }

    public static boolean isForeign(ClusterView view) {
        return isForeign(view.controlPlanes().stream().map(HostView::facts).toList());
    }

    /** Whether KubeOne installed a control plane host that is not adopted yet. */
    public static boolean isKubeOnes(ClusterView view) {
        return view.controlPlanes().stream()
                .anyMatch(host -> AdoptionCheck.ADOPTION.of(host).kubeOne());
    }

    /** Returns the nodes that are not marked as part of the cluster. */
    public static List<HostView> unmarked(ClusterView view) {
        return view.servingHosts().stream()
                .filter(host -> host.member() && host.facts().cluster().owner().isEmpty())
                .toList();
    }

    public static Problem notAdopted(ClusterView view) {
        return new Problem(
                "the hosts run a cluster that " + (isKubeOnes(view) ? "KubeOne" : "another tool")
                        + " created and that is not adopted yet",
                renewal(view).orElse("adopt it, which restarts nothing: kubeone-client apply --adopt -m FILE"));
    }

    /** Returns the advice for a cluster whose API is unavailable and whose certificates have expired. */
    static Optional<String> renewal(ClusterView view) {
        var expired = view.controlPlanes().stream()
                .map(HostView::facts)
                .anyMatch(host -> host.components().certificatesHoldSeconds() <= 0
                        || host.cluster().expired());
        return expired && !view.facts().api().reachable()
                ? Optional.of("renew its expired certificates first: kubeone-client certificates renew -m FILE")
                : Optional.empty();
    }

    /** Before an adoption, only the CA shows that the hosts belong together. */
    public static Optional<Problem> otherCa(ClusterView view, HostView host) {
        var cluster = host.facts().cluster();
        return view.firstControlPlane()
                .filter(first -> cluster.any()
                        && isForeign(view)
                        && !first.facts().cluster().caHash().equals(cluster.caHash()))
                .map(first -> new Problem(
                        "its /etc/kubernetes/pki/ca.crt differs from that of " + first.name()
                                + ", so the hosts belong to different clusters",
                        "list only the hosts of one cluster in the manifest"));
    }

    /** Scripts know this blocker by the name of the guard for single hosts. */
    @Override
    public String name() {
        return "NotInAnotherCluster";
    }

    @Override
    public List<Blocker> blockers(ClusterView view) {
        return isForeign(view) ? List.of(blocker("", notAdopted(view))) : List.of();
    }
}
