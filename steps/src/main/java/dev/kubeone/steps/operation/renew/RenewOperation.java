package dev.kubeone.steps.operation.renew;

import dev.kubeone.model.facts.ClusterFacts;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.adoption.AdoptionCheck;
import dev.kubeone.steps.adoption.Ownership;
import dev.kubeone.steps.controlplane.CheckControlPlane;
import dev.kubeone.steps.etcd.SnapshotEtcd;
import dev.kubeone.steps.index.Guards;
import dev.kubeone.steps.nodes.Quarantine;
import dev.kubeone.steps.operation.Completion;
import dev.kubeone.steps.operation.Operation;
import dev.kubeone.steps.operation.OutlineBuilder;
import dev.kubeone.steps.operation.Sequence;
import dev.kubeone.steps.operation.SequenceSteps;
import dev.kubeone.steps.pki.ApproveServingCertificate;
import dev.kubeone.steps.pki.CaKeysPresent;
import dev.kubeone.steps.pki.PkiCheck;
import dev.kubeone.steps.pki.RenewCertificates;
import dev.kubeone.steps.pki.RenewExpiredCertificates;
import dev.kubeone.steps.pki.RenewKubeletCertificate;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.HostGuard;
import dev.kubeone.steps.sequence.AfterOutage;
import dev.kubeone.steps.sequence.LeavingHosts;
import dev.kubeone.steps.step.HostStep;
import dev.kubeone.steps.step.Step;
import java.util.List;
import java.util.stream.Stream;

/** Renews the certificates of one control plane after the other, and those that kubelets cannot renew themselves. */
public final class RenewOperation implements Operation, Sequence {
    private final SequenceSteps own = new SequenceSteps();
    private final RenewExpiredCertificates expired = own.add(new RenewExpiredCertificates());
    private final RenewCertificates renew = own.add(new RenewCertificates());
    private final CheckControlPlane gate = own.add(new CheckControlPlane());
    private final RenewKubeletCertificate client = own.add(new RenewKubeletCertificate());
    private final ApproveServingCertificate serving = own.add(new ApproveServingCertificate());
    private final SaveControlPlane save = own.add(new SaveControlPlane());
    private final SnapshotEtcd snapshot = own.add(new SnapshotEtcd());

    @Override
    public List<Guard> guards(ClusterView view) {
        return Guards.toMaintain(new CaKeysPresent(), HostGuard.of("SameCa", Ownership::otherCa));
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
        return view.seeing(new ClusterFacts(hosts, view.facts().api()));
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
    public Sequence sequence() {
        return this;
    }

    @Override
    public Completion completion(ClusterView view) {
        return Completion.byMarker(
                Long.toString(view.options(RunKind.RenewOptions.class).requestedAtMs()));
    }

    @Override
    public Stream<Step<?>> steps() {
        return Stream.concat(own.stream(), AfterOutage.steps());
    }

    @Override
    public Outline outline(ClusterView view) {
        var outline = new OutlineBuilder(view);
        if (Ownership.isForeign(view)) {
            backUp(view, outline);
        }
        var members = LeavingHosts.members(view);
        var hosts = view.controlPlanesLeaderFirst();
        // Members with expired certificates regain quorum together, so no gate is between them.
        var broken = hosts.stream()
                .filter(host -> expired.needed(view, host).isPresent())
                .toList();
        var lane = outline.stage("Renew the control plane certificates").lane("control planes, one by one");
        broken.forEach(host -> lane.planned(expired.needed(view, host)));
        broken.forEach(host -> lane.planned(gate.planned(view, host, members)));
        if (broken.isEmpty()) {
            // A member that is already unhealthy must not lose its peers.
            lane.planned(gate.planned(view, hosts.get(0), members, "before"));
        }
        hosts.stream()
                .filter(host -> !broken.contains(host))
                .forEach(host -> lane.planned(renew.requested(view, host)).planned(gate.planned(view, host, members)));
        lane.end().end();
        var kubelets = outline.stage("Renew kubelet certificates that are due");
        for (var host : view.hosts()) {
            // Such a kubelet requests no serving certificate until an apply has configured it.
            var selfSigned = AdoptionCheck.ADOPTION.of(host).selfSignedKubelet();
            kubelets.eachHost(List.of(host), selfSigned ? List.of(client) : List.<HostStep<?>>of(client, serving));
        }
        AfterOutage.outline(view, kubelets.end());
        return outline.outline();
    }

    private void backUp(ClusterView view, OutlineBuilder outline) {
        outline.stage("Back up the control planes")
                .eachHost(view.controlPlanes(), List.of(save))
                .lane("cluster")
                .planned(snapshot.planned(view, "keeps the state before the renewal")
                        .filter(any -> !SaveControlPlane.copiesDatabase(view)))
                .end()
                .end();
    }
}
