package dev.kubeone.steps.operation.recover;

import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.etcd.data.ControlPlaneIntact;
import dev.kubeone.steps.etcd.data.ExpectedData;
import dev.kubeone.steps.etcd.data.MemberData;
import dev.kubeone.steps.etcd.data.PruneKeptData;
import dev.kubeone.steps.etcd.data.ReplaceEtcdData;
import dev.kubeone.steps.etcd.data.Replacement;
import dev.kubeone.steps.etcd.data.RestartNodeAgents;
import dev.kubeone.steps.etcd.data.RetireMember;
import dev.kubeone.steps.etcd.data.StartControlPlane;
import dev.kubeone.steps.etcd.data.StopControlPlane;
import dev.kubeone.steps.nodes.NotInAnotherCluster;
import dev.kubeone.steps.operation.Completion;
import dev.kubeone.steps.operation.Operation;
import dev.kubeone.steps.operation.OutlineBuilder;
import dev.kubeone.steps.operation.Sequence;
import dev.kubeone.steps.operation.SequenceSteps;
import dev.kubeone.steps.os.OsCheck;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.recover.PrepareSurvivor;
import dev.kubeone.steps.recover.QuorumLost;
import dev.kubeone.steps.recover.SurvivorKnown;
import dev.kubeone.steps.recover.Survivors;
import dev.kubeone.steps.step.Step;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Rebuilds etcd from one member after it has lost quorum. No other member is touched until the survivor's data has
 * proven to start.
 */
public final class RecoverOperation implements Operation, Sequence {

    private final SequenceSteps own = new SequenceSteps();
    private final PruneKeptData prune = own.add(new PruneKeptData());
    private final StopControlPlane stop = own.add(new StopControlPlane());
    private final PrepareSurvivor prepare = own.add(new PrepareSurvivor());
    private final RetireMember retire = own.add(new RetireMember());
    private final ReplaceEtcdData replace = own.add(new ReplaceEtcdData());
    private final StartControlPlane start = own.add(new StartControlPlane());
    private final RestartNodeAgents restart = own.add(new RestartNodeAgents());

    @Override
    public List<Guard> guards(ClusterView view) {
        var survivor = survivor(view).map(Survivors.Candidate::host).orElse("");
        return List.of(
                OsCheck.OS.rootAccess(),
                new NotInAnotherCluster(),
                new QuorumLost(),
                new SurvivorKnown(),
                new ControlPlaneIntact(host -> host.name().equals(survivor)));
    }

    @Override
    public String action(RunKind kind, ClusterView view, List<PlannedStep> steps) {
        return "recover etcd"
                + survivor(view).map(chosen -> " from " + chosen.host()).orElse("");
    }

    @Override
    public List<String> next(ClusterView view) {
        return List.of("kubeone-client apply -m FILE   # joins the other control planes");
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
        return Completion.byMarker(Replacement.id(options(view).requestedAtMs()));
    }

    @Override
    public Stream<Step<?>> steps() {
        return own.stream();
    }

    @Override
    public Outline outline(ClusterView view) {
        var member = survivor(view).orElseThrow().data();
        var replacement =
                Replacement.of(options(view).requestedAtMs(), Survivors.of(view).members());
        var survivor = view.controlPlanes().stream()
                .filter(host -> host.name().equals(member.host()))
                .findFirst()
                .orElseThrow();
        var outline = new OutlineBuilder(view);
        var space = outline.stage("Check the disk space");
        view.controlPlanes().stream()
                .filter(host -> host.facts().cluster().etcdData())
                .forEach(host -> space.lane(host.name())
                        .planned(
                                host.equals(survivor)
                                        ? prune.beforeRecovery(host, replacement)
                                        : prune.beforeRetirement(host, replacement))
                        .end());
        space.end();
        outline.stage("Prepare the survivor")
                .lane(survivor.name())
                .planned(stop.planned(survivor, true))
                .planned(prepare.planned(survivor, member, replacement))
                .end()
                .end();

        var former = outline.stage("Stop the former members");
        view.controlPlanes().stream()
                .filter(host -> !host.equals(survivor) && host.facts().cluster().any())
                .forEach(host -> former.lane(host.name())
                        .planned(retire.planned(host, replacement))
                        .end());
        former.end();

        outline.stage("Start the survivor")
                .lane(survivor.name())
                .planned(replace.planned(survivor, replacement))
                .planned(start.planned(survivor, replacement, expected(member)))
                .end()
                .end();

        var nodes = outline.stage("Restart the nodes' agents");
        Stream.concat(Stream.of(survivor), view.workers().stream().filter(HostView::member))
                .forEach(host ->
                        nodes.lane(host.name()).planned(restart.planned(host)).end());
        return nodes.end().outline();
    }

    private static Optional<Survivors.Candidate> survivor(ClusterView view) {
        return Survivors.of(view).chosen(options(view).from());
    }

    private static ExpectedData expected(MemberData survivor) {
        var state = survivor.state().orElseThrow();
        return ExpectedData.of(new BigInteger(state.clusterId(), 16).toString(), state.revision());
    }

    private static RunKind.RecoverOptions options(ClusterView view) {
        return view.options(RunKind.RecoverOptions.class);
    }
}
