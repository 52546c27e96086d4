package dev.kubeone.steps.operation.patch;

import dev.kubeone.model.plan.Part;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.drain.BudgetsCanBeMet;
import dev.kubeone.steps.drain.ForeignCordons;
import dev.kubeone.steps.drain.PodsMayLeave;
import dev.kubeone.steps.drain.RoomToDrain;
import dev.kubeone.steps.drain.WebhooksAnswer;
import dev.kubeone.steps.etcd.EtcdCheck;
import dev.kubeone.steps.etcd.EtcdHealthy;
import dev.kubeone.steps.index.ClusterExists;
import dev.kubeone.steps.index.Guards;
import dev.kubeone.steps.nodes.NodesReady;
import dev.kubeone.steps.nodes.Quarantine;
import dev.kubeone.steps.nodes.SelectedHosts;
import dev.kubeone.steps.nodes.WorkerGroups;
import dev.kubeone.steps.operation.Completion;
import dev.kubeone.steps.operation.Operation;
import dev.kubeone.steps.operation.OutlineBuilder;
import dev.kubeone.steps.operation.Sequence;
import dev.kubeone.steps.pki.CertificatesHold;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.step.Step;
import dev.kubeone.steps.updates.HostUpdates;
import dev.kubeone.steps.updates.ReturnsAfterReboot;
import dev.kubeone.steps.versions.UpgradeFinished;
import dev.kubeone.steps.workloads.BatchGates;
import dev.kubeone.steps.workloads.UnhealthyWorkloads;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Takes hosts through their {@link Maintenance}: the control planes one at a time, then the workers in batches. */
public abstract class MaintenanceOperation implements Operation, Sequence {
    private final BatchGates gates = new BatchGates();

    protected abstract Maintenance maintenance(ClusterView view);

    /** What could block a drain does not matter if there is none. */
    @Override
    public List<Guard> guards(ClusterView view) {
        var work = maintenance(view);
        var always = Stream.of(new SelectedHosts(false), new ClusterExists(), HostUpdates.known());
        var toDisturb = Stream.of(
                new NodesReady(),
                new UpgradeFinished(),
                new CertificatesHold(),
                new EtcdHealthy(),
                new ForeignCordons(true),
                new BudgetsCanBeMet(),
                new PodsMayLeave((seen, host) -> work.disturbs(host)),
                new RoomToDrain((seen, host) -> work.disturbs(host)),
                new ReturnsAfterReboot(work::disturbs),
                new UnhealthyWorkloads(),
                new WebhooksAnswer());
        var concerned = view.hosts().stream().anyMatch(work::concerns);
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
    public Sequence sequence() {
        return this;
    }

    @Override
    public Completion completion(ClusterView view) {
        return Completion.CONVERGED;
    }

    @Override
    public Stream<Step<?>> steps() {
        return Stream.concat(Maintenance.steps(), gates.steps());
    }

    @Override
    public Outline outline(ClusterView view) {
        var work = maintenance(view);
        var verb = work.kind().typePrefix();
        var outline = new OutlineBuilder(view).batchPolicy(WorkerGroups.batchPolicy(view.manifest()));
        work.download(outline);
        if (view.hosts().stream().anyMatch(work::concerns)) {
            outline.stage("Check the manifest's gates")
                    .lane("gates")
                    .planned(gates.before(view))
                    .end()
                    .end();
        }
        for (var host : etcdLeaderLast(view).filter(work::concerns).toList()) {
            var lane = outline.stage(verb + " control plane " + host.name()).lane(host.name());
            work.addTo(lane.planned(work.gateBefore(host)), host)
                    .planned(gates.after(view, host.name()))
                    .end()
                    .end(Part.CONTROL_PLANE);
        }
        var workers = outline.stage(verb + " workers");
        view.workers()
                .forEach(host -> work.addTo(workers.lane(host.name()), host).end());
        workers.endInBatches(gates.after(view, "batch"));
        work.recordOthers(outline);
        return outline.outline();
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
