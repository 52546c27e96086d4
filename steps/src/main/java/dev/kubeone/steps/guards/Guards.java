package dev.kubeone.steps.guards;

import dev.kubeone.catalog.os.OsCatalog;
import dev.kubeone.model.plan.RunKind;
import java.util.List;
import java.util.stream.Stream;

/** Which guards stand before which run. */
public final class Guards {
    private Guards() {}

    /** @param joins whether hosts become nodes in the same run, whatever it is called */
    public static List<Guard> of(RunKind kind, boolean joins, OsCatalog catalog) {
        return switch (kind) {
            case UPGRADE -> upgrade(joins, catalog);
            case RESET -> reset();
            case RECONCILE -> reconcile(catalog);
            default -> install(joins, catalog);
        };
    }

    /** Hosts that are dead, half made or without an API are what a reset is for: they stop nothing. */
    private static List<Guard> reset() {
        return List.of(new RootAccess(), new NotInAnotherCluster(), new EtcdFolder(true), new ApiSilent());
    }

    /** Hosts that do not answer are findings: they stop nobody from looking after the others. */
    private static List<Guard> reconcile(OsCatalog catalog) {
        return List.of(
                new ClusterExists(),
                new RootAccess(),
                new NoOtherRun(),
                new AdminCredentials(),
                new SupportedOs(catalog),
                new UniqueIdentities(),
                new NotInAnotherCluster(),
                new SamePodNetwork(),
                new SameEndpoint(),
                new SameSubnets(),
                new SameRole(),
                new SameNames(),
                new EtcdAlarm(),
                new StaticPodsOnce(),
                new AuthorityKeys(),
                new ContainerdSettings(),
                new SshForwarding(),
                new ForeignCordons(false),
                new ControlPlaneAtVersion(),
                new RenamedHosts(false),
                new MovedNodes(),
                new FilesTransferred());
    }

    private static List<Guard> install(boolean joins, OsCatalog catalog) {
        var own = Stream.concat(
                Stream.<Guard>of(new RenamedHosts(false), new EtcdAlarm(), new PodNetworkPlanned()), bare());
        return around(catalog, joins ? own : Stream.concat(Stream.of(new SameVersion()), own));
    }

    /** Of hosts that are to become nodes. */
    private static Stream<Guard> bare() {
        var hosts = Stream.<Guard>of(
                new EnoughResources(),
                new FreeDisk(),
                new FreePorts(),
                new TakenOver(),
                new EtcdFolder(false),
                new EndpointUnused(),
                new EndpointReached());
        return Stream.concat(hosts, BareHostGuards.all().stream());
    }

    /** What concerns hosts that are still bare does not concern an upgrade. */
    private static List<Guard> upgrade(boolean joins, OsCatalog catalog) {
        var bare = joins ? bare() : Stream.<Guard>of();
        var nodes = Stream.<Guard>of(
                new ClusterExists(),
                new HostsAreNodes(joins),
                new RenamedHosts(true),
                new NodesReady(),
                new ForeignCordons(true),
                new NoForeignLock(),
                new NoDowngrade(),
                new SkewPolicy(),
                new UpgradeDisk(),
                new CertificatesHold(),
                new EtcdHealthy(),
                new ZombieMembers(),
                new BudgetsCanBeMet(),
                new PodsMayLeave(),
                new RemovedApisInUse(),
                new UnhealthyWorkloads(),
                new WebhooksAnswer(),
                new ControlPlanePodsAllowed(),
                new KubeadmEditedByHand(),
                new FilesEditedByHand());
        return around(catalog, Stream.concat(nodes, bare));
    }

    /** The guards of one kind of run, between those of the hosts and those of the manifest that every run has. */
    private static List<Guard> around(OsCatalog catalog, Stream<Guard> own) {
        var hosts = Stream.<Guard>of(
                new HostReachable(),
                new RootAccess(),
                new NoOtherRun(),
                new AdminCredentials(),
                new SupportedOs(catalog),
                new UniqueIdentities(),
                new NotInAnotherCluster(),
                new SamePodNetwork(),
                new SameEndpoint(),
                new SameSubnets(),
                new SameRole(),
                new SameNames(),
                new LostMembers(),
                new StaticPodsOnce(),
                new AuthorityKeys(),
                new UnhealthyComponents(),
                new ContainerdSettings());
        var manifest = Stream.<Guard>of(
                new ClockSkew(),
                new SourcesReachable(),
                new SshForwarding(),
                new NodeIdentity(),
                new AwsNodeNames(),
                new MovedNodes(),
                new PortsOpen(),
                new EndpointAddress(),
                new PackageSourcesReadable(),
                new OtherContainerRuntimes(),
                new KubeletFlags(),
                new OddControlPlanes(),
                new CgroupVersion(),
                new NamedOperatingSystem(),
                new UnsupportedFields(),
                new FilesTransferred());
        return Stream.of(hosts, own, manifest).flatMap(guards -> guards).toList();
    }
}
