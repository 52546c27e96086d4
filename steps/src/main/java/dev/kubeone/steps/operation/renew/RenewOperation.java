package dev.kubeone.steps.operation.renew;

import dev.kubeone.model.facts.ClusterFacts;
import dev.kubeone.model.facts.FormerHosts;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.adoption.AdoptionCheck;
import dev.kubeone.steps.adoption.Ownership;
import dev.kubeone.steps.backup.TakeBackup;
import dev.kubeone.steps.controlplane.CheckControlPlane;
import dev.kubeone.steps.index.Guards;
import dev.kubeone.steps.nodes.Quarantine;
import dev.kubeone.steps.operation.Completion;
import dev.kubeone.steps.operation.Operation;
import dev.kubeone.steps.operation.Phase;
import dev.kubeone.steps.pki.ApproveServingCertificate;
import dev.kubeone.steps.pki.PkiCheck;
import dev.kubeone.steps.pki.PkiGuards;
import dev.kubeone.steps.pki.RenewCertificates;
import dev.kubeone.steps.pki.RenewExpiredCertificates;
import dev.kubeone.steps.pki.RenewKubeletCertificate;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.HostGuard;
import dev.kubeone.steps.sequence.AfterOutage;
import dev.kubeone.steps.sequence.LeavingHosts;
import dev.kubeone.steps.step.HostStep;
import java.util.List;

/** Renews the certificates of one control plane after the other, and those that kubelets cannot renew themselves. */
public final class RenewOperation implements Operation {
    @Override
    public List<Guard> guards(ClusterView view) {
        return Guards.toMaintain(new PkiGuards.CaKeysPresent(), HostGuard.of("SameCa", Ownership::otherCa));
    }

    /** An adoption needs the API, and so valid certificates. */
    @Override
    public boolean acceptsForeignCluster(ClusterView view) {
        return true;
    }

    @Override
    public List<String> notes(ClusterView view) {
        return PkiCheck.PKI.restartedPods(view.controlPlanes()).toList();
    }

    @Override
    public Quarantine quarantine(ClusterView view) {
        return Quarantine.ofUnreachable(Ownership.isForeign(view) ? withAllKubelets(view) : view);
    }

    /** Without marks and without the API, only the kubelet's configuration and the CA show that a host has joined. */
    private static ClusterView withAllKubelets(ClusterView view) {
        var hosts = view.facts().hosts().stream()
                .map(host -> host.toBuilder()
                        .cluster(host.cluster().toBuilder()
                                .complete(host.cluster().kubeletConf())
                                .build())
                        .build())
                .toList();
        return view.seeing(new ClusterFacts(hosts, view.facts().api(), FormerHosts.NONE));
    }

    @Override
    public String action(RunKind kind, ClusterView view, List<PlannedStep> steps) {
        return "renew the certificates";
    }

    @Override
    public List<String> next(ClusterView view) {
        return List.of("kubeone-client certificates list -m FILE");
    }

    @Override
    public boolean acceptsOldRelease(ClusterView view) {
        return true;
    }

    @Override
    public Phase phases() {
        return Phase.group(
                backUp().when(Ownership::isForeign),
                renewControlPlanes(),
                renewKubelets(),
                AfterOutage.awaitWorkloads());
    }

    @Override
    public Completion completion(ClusterView view) {
        return Completion.byMarker(
                Long.toString(view.options(RunKind.RenewOptions.class).requestedAtMs()));
    }

    private static Phase backUp() {
        var save = new SaveControlPlane();
        var backup = new TakeBackup();
        return Phase.of((view, outline) -> {
            var stage = outline.stage("Back up the control planes").eachHost(view, view.controlPlanes(), List.of(save));
            if (!SaveControlPlane.copiesDatabase(view)) {
                stage.lane("cluster").add(backup.beforeChange(view, "keeps the state before the renewal"));
            }
        });
    }

    private static Phase renewControlPlanes() {
        var expired = new RenewExpiredCertificates();
        var renew = new RenewCertificates();
        var gate = new CheckControlPlane();
        return Phase.of((view, outline) -> {
            var members = LeavingHosts.members(view);
            var hosts = view.controlPlanesLeaderFirst();
            // Members with expired certificates regain quorum together, so no gate is between them.
            var broken = hosts.stream()
                    .filter(host -> expired.needed(view, host).isPresent())
                    .toList();
            var lane = outline.stage("Renew the control plane certificates").lane("control planes, one by one");
            broken.forEach(host -> lane.add(expired.needed(view, host)));
            broken.forEach(host -> lane.add(gate.planned(view, host, members)));
            if (broken.isEmpty()) {
                // A member that is already unhealthy must not lose its peers.
                lane.add(gate.planned(view, hosts.get(0), members, "before"));
            }
            hosts.stream()
                    .filter(host -> !broken.contains(host))
                    .forEach(host -> lane.add(renew.requested(view, host)).add(gate.planned(view, host, members)));
        });
    }

    private static Phase renewKubelets() {
        var client = new RenewKubeletCertificate();
        List<HostStep<?>> both = List.of(client, new ApproveServingCertificate());
        return Phase.of((view, outline) -> {
            var stage = outline.stage("Renew kubelet certificates that are due");
            for (var host : view.hosts()) {
                // Such a kubelet requests no serving certificate until an apply has configured it.
                var selfSigned = AdoptionCheck.ADOPTION.of(host).selfSignedKubelet();
                stage.lane(host.name()).needed(view, host, selfSigned ? List.of(client) : both);
            }
        });
    }
}
