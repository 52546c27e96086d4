package dev.kubeone.steps.operation.patch;

import dev.kubeone.model.plan.Part;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.drain.BudgetsCanBeMet;
import dev.kubeone.steps.drain.DrainGuards;
import dev.kubeone.steps.etcd.EtcdCheck;
import dev.kubeone.steps.etcd.EtcdHealthy;
import dev.kubeone.steps.index.ClusterExists;
import dev.kubeone.steps.index.Guards;
import dev.kubeone.steps.nodes.NodesReady;
import dev.kubeone.steps.nodes.Quarantine;
import dev.kubeone.steps.nodes.SelectedHosts;
import dev.kubeone.steps.nodes.WorkerGroups;
import dev.kubeone.steps.operation.Operation;
import dev.kubeone.steps.operation.OutlineBuilder;
import dev.kubeone.steps.operation.Phase;
import dev.kubeone.steps.pki.PkiGuards;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.updates.HostUpdates;
import dev.kubeone.steps.updates.ReturnsAfterReboot;
import dev.kubeone.steps.versions.VersionGuards;
import dev.kubeone.steps.workloads.BatchGates;
import dev.kubeone.steps.workloads.WorkloadGuards;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** Takes hosts through their {@link Maintenance}: the control planes one at a time, then the workers in batches. */
public abstract class MaintenanceOperation implements Operation {
    private final BatchGates gates = new BatchGates();

    protected abstract Maintenance maintenance(ClusterView view);

    /** What could block a drain does not matter if there is none. */
    @Override
    public List<Guard> guards(ClusterView view) {
        var work = maintenance(view);
        var always = Stream.of(new SelectedHosts(false), new ClusterExists(), HostUpdates.known());
        var toDisturb = Stream.of(
                new NodesReady(),
                new VersionGuards.UpgradeFinished(),
                new PkiGuards.CertificatesHold(),
                new EtcdHealthy(),
                new DrainGuards.ForeignCordons(true),
                new BudgetsCanBeMet(),
                new DrainGuards.PodsMayLeave((seen, host) -> work.takesOutOfService(host)),
                new DrainGuards.RoomToDrain((seen, host) -> work.takesOutOfService(host)),
                new ReturnsAfterReboot(work::takesOutOfService),
                new WorkloadGuards.UnhealthyWorkloads(),
                new DrainGuards.WebhooksAnswer());
        var concerned = view.hosts().stream().anyMatch(work::hasSteps);
        return Guards.toMaintain(Stream.concat(always, concerned ? toDisturb : Stream.<Guard>of())
                .toArray(Guard[]::new));
    }

    @Override
    public Quarantine quarantine(ClusterView view) {
        return Quarantine.of(SelectedHosts.narrowed(view));
    }

    @Override
    public List<String> notes(ClusterView view) {
        return maintenance(view).notes();
    }

    @Override
    public String action(RunKind kind, ClusterView view, List<PlannedStep> steps) {
        return kind.verb() + " the hosts";
    }

    @Override
    public List<String> next(ClusterView view) {
        return List.of("kubeone-client status -m FILE");
    }

    @Override
    public Phase phases() {
        return Phase.group(
                Maintenance.downloadUpdates(this::maintenance),
                checkGates(),
                maintainControlPlanes(),
                maintainWorkers(),
                Maintenance.recordOtherHosts(this::maintenance));
    }

    private Phase checkGates() {
        return Phase.of((view, outline) -> outline.stage("Check the manifest's gates")
                        .lane("gates")
                        .add(gates.before(view)))
                .when(view -> view.hosts().stream().anyMatch(maintenance(view)::hasSteps));
    }

    private Phase maintainControlPlanes() {
        return onHosts((work, outline) -> {
            for (var host : etcdLeaderLast(work.view()).filter(work::hasSteps).toList()) {
                var stage = outline.stage(work.kind().typePrefix() + " control plane " + host.name());
                var lane = stage.as(Part.CONTROL_PLANE).lane(host.name()).add(work.gateBefore(host));
                work.addTo(lane, host).add(gates.after(work.view(), host.name()));
            }
        });
    }

    private Phase maintainWorkers() {
        return onHosts((work, outline) -> {
            var view = work.view();
            var stage = outline.stage(work.kind().typePrefix() + " workers")
                    .inBatches(WorkerGroups.batchPolicy(view.manifest()), gates.after(view, "batch"));
            view.workers().forEach(host -> work.addTo(stage.lane(host.name()), host));
        });
    }

    private Phase onHosts(BiConsumer<Maintenance, OutlineBuilder> stages) {
        return Phase.of((view, outline) -> stages.accept(maintenance(view), outline));
    }

    /** An election drops the writes that are in flight. In this order there is only one. */
    private static Stream<HostView> etcdLeaderLast(ClusterView view) {
        return view.controlPlanes().stream()
                .sorted(Comparator.comparing(host -> EtcdCheck.ETCD
                        .of(host)
                        .status()
                        .filter(status -> status.memberId().equals(status.leader()))
                        .isPresent()));
    }
}
