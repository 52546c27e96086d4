package dev.kubeone.steps.restore;

import dev.kubeone.model.plan.Blocker;
import dev.kubeone.steps.pki.OpenRotation;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.plan.Problem;
import java.util.List;
import java.util.Optional;

/** Blocks a restore onto nodes of another cluster. A reinstalled cluster has the same name, but another {@link Identity}. */
public final class BackupOfThisCluster implements Guard {
    @Override
    public List<Blocker> blockers(ClusterView view) {
        return RestorePoint.of(view).flatMap(point -> problem(view, point)).stream()
                .map(problem -> blocker("", problem))
                .toList();
    }

    @Override
    public List<String> warnings(ClusterView view) {
        return RestorePoint.of(view).filter(point -> !point.lineage().then().known()).stream()
                .map(point -> "could not check that " + point.backup().name()
                        + " belongs to this cluster: it has no readable namespace kube-system")
                .toList();
    }

    private static Optional<Problem> problem(ClusterView view, RestorePoint point) {
        var backup = point.backup();
        if (RestorePoint.inPlace(view).isEmpty()) {
            return withOtherCas(view.hosts(), backup.caHash())
                    .filter(any -> backup.full())
                    .map(hosts -> new Problem(
                            "the CAs on " + hosts + " differ from those in backup " + backup.name()
                                    + ", which the new control planes use",
                            "choose a backup from after the last CA rotation, or run kubeadm reset on these hosts"));
        }
        if (point.lineage().otherCluster()) {
            return Problem.of(
                    "backup " + backup.name()
                            + " belongs to another cluster: it shares no CA, service account key or UID of kube-system with the control planes",
                    "choose a backup of this cluster; to replace the cluster with a full backup, run kubeone-client start-reset first");
        }
        return view.firstControlPlane()
                .filter(any -> OpenRotation.of(view).isEmpty())
                .flatMap(
                        first -> withOtherCas(
                                        view.hosts(), first.facts().cluster().caHash())
                                .map(
                                        hosts -> new Problem(
                                                "the CAs on " + hosts + " differ from those on " + first.name(),
                                                "remove the hosts of other clusters from the manifest, or correct /etc/kubernetes/pki/ca.crt")));
    }

    private static Optional<String> withOtherCas(List<HostView> hosts, String caHash) {
        return hosts.stream()
                .filter(host ->
                        host.member() && !host.facts().cluster().caHash().equals(caHash))
                .map(HostView::name)
                .reduce((some, next) -> some + ", " + next);
    }
}
