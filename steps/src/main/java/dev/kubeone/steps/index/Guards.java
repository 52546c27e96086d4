package dev.kubeone.steps.index;

import dev.kubeone.steps.addons.AddonsExist;
import dev.kubeone.steps.addons.UserDataPruned;
import dev.kubeone.steps.bundle.BundleGuards;
import dev.kubeone.steps.check.Scope;
import dev.kubeone.steps.cloud.AwsNodeNames;
import dev.kubeone.steps.endpoint.EndpointGuards;
import dev.kubeone.steps.etcd.data.EtcdVoters;
import dev.kubeone.steps.helm.ChartsCanBeFetched;
import dev.kubeone.steps.helm.LostHelmValues;
import dev.kubeone.steps.nodes.IdentityGuards;
import dev.kubeone.steps.nodes.NodeIdentity;
import dev.kubeone.steps.os.HostReachable;
import dev.kubeone.steps.os.OsCheck;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.HostGuard;
import dev.kubeone.steps.plan.Problem;
import dev.kubeone.steps.workloads.WorkloadGuards;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The guards that operations share, by scope: those of the host checks, and those of subjects without a collector. */
public final class Guards {
    private Guards() {}

    /** For a run that configures a cluster. Unreachable hosts do not block it. */
    public static List<Guard> toConfigure(Guard... own) {
        return Stream.of(of(Scope.CONFIGURE), BundleGuards.all(), Stream.of(own))
                .flatMap(guards -> guards)
                .toList();
    }

    /**
     * For a run that may install or upgrade Kubernetes, and needs every host.
     *
     * @param joins whether it adds hosts to the cluster
     */
    public static List<Guard> toInstall(boolean joins, Guard... own) {
        return Stream.of(
                        allHostsObserved(),
                        toConfigure(own).stream(),
                        joins ? of(Scope.JOIN) : Stream.<Guard>of(),
                        of(Scope.INSTALL))
                .flatMap(guards -> guards)
                .toList();
    }

    /** For a run that changes every node of an existing cluster, but not its configuration. */
    public static List<Guard> toMaintain(Guard... own) {
        return Stream.of(
                        allHostsObserved(),
                        Stream.of(
                                OsCheck.OS.rootAccess(),
                                new IdentityGuards.UniqueIdentities(),
                                new IdentityGuards.NotInAnotherCluster(),
                                new IdentityGuards.SameRole(),
                                new EndpointGuards.SameEndpoint(),
                                new EtcdVoters(),
                                HostGuard.of(
                                        "HostJoined",
                                        (view, host) -> host.member()
                                                ? Optional.empty()
                                                : Problem.of(
                                                        "the host is not a node of the cluster",
                                                        "run kubeone-client apply first, or remove it from the manifest"))),
                        Stream.of(own))
                .<Guard>flatMap(guards -> guards)
                .toList();
    }

    public static Stream<Guard> allHostsObserved() {
        return Stream.of(
                new HostReachable(),
                HostGuard.of("HostObserved", (view, host) -> host.incomplete().findFirst()));
    }

    private static Stream<Guard> of(Scope scope) {
        Stream<Guard> others = switch (scope) {
            case CONFIGURE ->
                Stream.of(
                        OsCheck.OS.rootAccess(),
                        new IdentityGuards.UniqueIdentities(),
                        new IdentityGuards.NotInAnotherCluster(),
                        new IdentityGuards.SameRole(),
                        new IdentityGuards.SameNames(),
                        new IdentityGuards.MovedNodes(),
                        new ManifestGuards.FilesTransferred(),
                        new ManifestGuards.ReferencesResolve(),
                        new AddonsExist(),
                        new ChartsCanBeFetched(),
                        new UserDataPruned());
            case INSTALL ->
                Stream.of(
                        new WorkloadGuards.UnhealthyComponents(),
                        new NodeIdentity(),
                        new AwsNodeNames(),
                        new ManifestGuards.UnsupportedFields(),
                        new ObjectsAccepted(),
                        new LostHelmValues(true),
                        new EtcdVoters());
            case JOIN -> Stream.of(new TakenOver(), new EarlierCluster());
        };
        var ofChecks = HostChecks.ALL.stream()
                .flatMap(check -> check.guards(scope))
                .map(guard ->
                        scope == Scope.INSTALL && guard instanceof HostGuard ofHost ? ofHost.exceptStandIns() : guard);
        return Stream.concat(others, ofChecks);
    }
}
