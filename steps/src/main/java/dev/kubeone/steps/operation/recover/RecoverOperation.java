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
import dev.kubeone.steps.nodes.IdentityGuards;
import dev.kubeone.steps.operation.Completion;
import dev.kubeone.steps.operation.Operation;
import dev.kubeone.steps.operation.Phase;
import dev.kubeone.steps.os.OsCheck;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.recover.PrepareSurvivor;
import dev.kubeone.steps.recover.QuorumLost;
import dev.kubeone.steps.recover.SurvivorKnown;
import dev.kubeone.steps.recover.Survivors;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Rebuilds etcd from one member after it has lost quorum. No other member is touched until the survivor's data has
 * proven to start.
 */
public final class RecoverOperation implements Operation {
    @Override
    public List<Guard> guards(ClusterView view) {
        var survivor = survivor(view).map(Survivors.Candidate::host).orElse("");
        return List.of(
                OsCheck.OS.rootAccess(),
                new IdentityGuards.NotInAnotherCluster(),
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
    public Phase phases() {
        return Phase.group(checkSpace(), prepareSurvivor(), stopFormerMembers(), startSurvivor(), restartAgents());
    }

    @Override
    public Completion completion(ClusterView view) {
        return Completion.byMarker(Replacement.id(options(view).requestedAtMs()));
    }

    private static Phase checkSpace() {
        var prune = new PruneKeptData();
        return Phase.of((view, outline) -> {
            var hosts = view.controlPlanes().stream()
                    .filter(host -> host.facts().cluster().etcdData());
            outline.stage("Check the disk space")
                    .eachHost(
                            hosts.toList(),
                            host -> host.equals(survivingHost(view))
                                    ? prune.beforeRecovery(host, replacement(view))
                                    : prune.beforeRetirement(host, replacement(view)));
        });
    }

    private static Phase prepareSurvivor() {
        var stop = new StopControlPlane();
        var prepare = new PrepareSurvivor();
        return Phase.of((view, outline) -> {
            var host = survivingHost(view);
            var lane = outline.stage("Prepare the survivor").lane(host.name());
            lane.add(stop.planned(host, true)).add(prepare.planned(host, data(view), replacement(view)));
        });
    }

    private static Phase stopFormerMembers() {
        var retire = new RetireMember();
        return Phase.of((view, outline) -> {
            var hosts = view.controlPlanes().stream()
                    .filter(host -> !host.equals(survivingHost(view))
                            && host.facts().cluster().any());
            outline.stage("Stop the former members")
                    .eachHost(hosts.toList(), host -> retire.planned(host, replacement(view)));
        });
    }

    private static Phase startSurvivor() {
        var replace = new ReplaceEtcdData();
        var start = new StartControlPlane();
        return Phase.of((view, outline) -> {
            var host = survivingHost(view);
            var lane = outline.stage("Start the survivor").lane(host.name());
            lane.add(replace.planned(host, replacement(view)));
            lane.add(start.planned(host, replacement(view), expected(data(view))));
        });
    }

    private static Phase restartAgents() {
        var restart = new RestartNodeAgents();
        return Phase.of((view, outline) -> {
            var nodes = Stream.concat(
                    Stream.of(survivingHost(view)), view.workers().stream().filter(HostView::member));
            outline.stage("Restart the nodes' agents").eachHost(nodes.toList(), restart::planned);
        });
    }

    private static MemberData data(ClusterView view) {
        return survivor(view).orElseThrow().data();
    }

    private static HostView survivingHost(ClusterView view) {
        var name = data(view).host();
        return view.controlPlanes().stream()
                .filter(host -> host.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static Replacement replacement(ClusterView view) {
        return Replacement.of(options(view).requestedAtMs(), Survivors.of(view).members());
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
