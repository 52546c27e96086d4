package dev.kubeone.steps.plan;

import dev.kubeone.catalog.os.OsCatalog;
import dev.kubeone.model.facts.ApiFacts.NodeFacts;
import dev.kubeone.model.facts.ClusterFacts;
import dev.kubeone.model.facts.DefaultNodeName;
import dev.kubeone.model.facts.HostFacts;
import dev.kubeone.model.facts.UnlistedNodes;
import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.manifest.Features;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.StaticWorkers;
import dev.kubeone.model.messages.FileBundle;
import dev.kubeone.model.messages.NamedFiles;
import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.model.plan.Loss;
import dev.kubeone.steps.addons.objects.ObjectSet;
import dev.kubeone.steps.addons.objects.ResolvedObjects;
import dev.kubeone.steps.secrets.CloudCredentials;
import dev.kubeone.steps.secrets.ResolvedReferences;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The input to planning: the manifest, its files, the observed facts, and a view of each host. */
public final class ClusterView {
    private final DesiredCluster desired;
    private final ResolvedObjects objects;
    private final ClusterFacts facts;
    private final List<HostView> controlPlanes;
    private final List<HostView> workers;
    private final OsCatalog catalog;
    private final Predicate<String> included;
    private final List<Record> inspected;

    /** Finding them compares every node with every host, and the steps of each host ask for them. */
    private @Nullable List<HostView> leaving;

    /** @param included selects the hosts to include, by display name */
    private ClusterView(
            DesiredCluster desired,
            ResolvedObjects objects,
            ClusterFacts facts,
            OsCatalog catalog,
            Predicate<String> included,
            List<Record> inspected) {
        this.desired = desired;
        this.objects = objects;
        this.facts = facts;
        this.catalog = catalog;
        this.included = included;
        this.inspected = inspected;
        this.controlPlanes = Stream.concat(
                        views(manifest().controlPlane().hosts(), NodeRole.CONTROL_PLANE).stream(),
                        standIns().stream().filter(host -> included.test(host.name())))
                .toList();
        this.workers = views(manifest().staticWorkers().hosts(), NodeRole.WORKER);
    }

    /** A view of all hosts of the manifest. */
    public static ClusterView of(DesiredCluster desired, ClusterFacts facts, OsCatalog catalog) {
        return new ClusterView(desired, desired.objects(), facts, catalog, any -> true, List.of());
    }

    /** Returns a copy with a different target version. */
    public ClusterView to(String version) {
        return wanting(desired.to(version));
    }

    private record Written(Features features) {}

    /** Returns a copy in which the features that the manifest leaves unset have their values for this cluster. */
    public ClusterView settling(Features settled) {
        return inspecting(new Written(written().features())).wanting(desired.with(settled));
    }

    /** Returns the manifest without the values of {@link #settling}, as it is stored and digested. */
    public KubeOneCluster written() {
        return inspected(Written.class)
                .map(written -> manifest().with(written.features()))
                .orElse(manifest());
    }

    /** Steps and API observations render objects again without the hosts' facts, so templates see encryption as it is written. */
    private ClusterView wanting(DesiredCluster varied) {
        var rendered = varied.manifest().features().toBuilder()
                .encryptionProviders(written().features().encryptionProviders())
                .build();
        return new ClusterView(varied, varied.with(rendered).objects(), facts, catalog, included, inspected);
    }

    /** Returns a copy with different facts, such as those predicted after a part of the plan. */
    public ClusterView seeing(ClusterFacts seen) {
        return new ClusterView(desired, objects, seen, catalog, included, inspected);
    }

    /** Returns a copy limited to these hosts. Files and cluster objects are still rendered from the whole manifest. */
    public ClusterView only(Collection<HostView> hosts) {
        var names = hosts.stream().map(HostView::name).collect(Collectors.toSet());
        return new ClusterView(desired, objects, facts, catalog, names::contains, inspected);
    }

    /** Returns a copy without these hosts. */
    public ClusterView without(Collection<HostView> hosts) {
        var names = hosts.stream().map(HostView::name).collect(Collectors.toSet());
        return new ClusterView(
                desired, objects, facts, catalog, included.and(name -> !names.contains(name)), inspected);
    }

    /** Returns a copy with facts that were read for this request only, such as those of a backup. */
    public ClusterView inspecting(Record more) {
        return new ClusterView(
                desired,
                objects,
                facts,
                catalog,
                included,
                Stream.concat(Stream.of(more), inspected.stream()).toList());
    }

    /** Returns the facts of {@link #inspecting}, if they have this type. */
    public <T extends Record> Optional<T> inspected(Class<T> type) {
        return inspected.stream().filter(type::isInstance).map(type::cast).findFirst();
    }

    /** Returns a copy that fixes all kinds of drift. */
    public ClusterView fixingAll() {
        return fixing(EnumSet.allOf(DriftKind.class));
    }

    /** Returns a copy that fixes only these kinds of drift. */
    public ClusterView fixing(Set<DriftKind> kinds) {
        return new ClusterView(
                desired.with(desired.options().withFix(kinds)), objects, facts, catalog, included, inspected);
    }

    /** Whether the plan lists every difference, not only the first ones. */
    public boolean allDifferences() {
        return desired.options().allDifferences();
    }

    public DesiredCluster desired() {
        return desired;
    }

    public KubeOneCluster manifest() {
        return desired.manifest();
    }

    /** Returns all objects that the manifest requires, except credential Secrets. They may contain secrets. */
    public List<ObjectSet> components() {
        return objects.sets();
    }

    /** Computes digests of {@link #components} that reveal no secret. */
    public ResolvedObjects objects() {
        return objects;
    }

    public ResolvedReferences references() {
        return desired.references();
    }

    /** Returns the individual files that the manifest references. */
    public NamedFiles files() {
        return bundle().named();
    }

    /** Returns references to the cloud provider's credentials and configuration, by step input name. */
    public Map<String, String> credentials() {
        return CloudCredentials.references(manifest(), bundle());
    }

    /** Returns all files sent with the manifest. */
    public FileBundle bundle() {
        return desired.files();
    }

    public ClusterFacts facts() {
        return facts;
    }

    /** Returns the manifest's control planes, followed by the {@link #standIns}. */
    public List<HostView> controlPlanes() {
        return controlPlanes;
    }

    /**
     * Returns the leaving control planes that serve the cluster while none of the manifest's has joined it. Guards check
     * them, and they get the manifest's settings, which the new control planes inherit.
     */
    public List<HostView> standIns() {
        return !removesHosts() || hasOwnControlPlane()
                ? List.of()
                : leaving().stream()
                        .filter(host -> host.controlPlane()
                                && host.facts().cluster().serves(manifest().name()))
                        .toList();
    }

    /** Returns a copy without the {@link #standIns}, for whatever installs something or outlasts the removals. */
    public ClusterView staying() {
        return without(standIns());
    }

    /** Whether a control plane of the manifest is a node, even if this view excludes it. */
    public boolean hasOwnControlPlane() {
        return manifest().controlPlane().hosts().stream()
                .anyMatch(host -> view(host, NodeRole.CONTROL_PLANE).member());
    }

    /** Whether one of the {@link #servingHosts} is one of the {@link #standIns}. */
    public boolean standsIn(HostView host) {
        return host.controlPlane() && !manifest().controlPlane().hosts().contains(host.config());
    }

    /** Returns the manifest together with the reachable hosts that leave, for files that list all hosts of the cluster. */
    public KubeOneCluster withLeavingHosts() {
        var byRole = leaving().stream()
                .filter(host -> host.facts().reachable())
                .collect(Collectors.partitioningBy(
                        HostView::controlPlane, Collectors.mapping(HostView::config, Collectors.toList())));
        var workers = Stream.concat(
                manifest().staticWorkers().hosts().stream(), byRole.getOrDefault(false, List.of()).stream());
        return manifest().toBuilder()
                .staticWorkers(new StaticWorkers(workers.toList()))
                .build()
                .withMoreControlPlanes(byRole.getOrDefault(true, List.of()));
    }

    /** Returns the control plane hosts that this view excludes because they have not joined yet. */
    public List<String> waitingControlPlanes() {
        return manifest().controlPlane().hosts().stream()
                .map(HostConfig::displayName)
                .filter(included.negate())
                .toList();
    }

    /** The leader first, the others in the manifest's order. */
    public List<HostView> controlPlanesLeaderFirst() {
        var leader = manifest().leader().displayName();
        return Stream.concat(
                        controlPlanes.stream().filter(host -> host.name().equals(leader)),
                        controlPlanes.stream().filter(host -> !host.name().equals(leader)))
                .toList();
    }

    /** The first control plane that is a node and has the cluster CA; the leader if it qualifies. */
    public Optional<HostView> firstControlPlane() {
        return controlPlanesLeaderFirst().stream()
                .filter(host ->
                        host.member() && !host.facts().cluster().caHash().isEmpty())
                .findFirst();
    }

    public List<HostView> workers() {
        return workers;
    }

    /** Returns the manifest's hosts in its order, control planes first. None of them leaves. */
    public List<HostView> hosts() {
        return servingHosts().stream().filter(host -> !standsIn(host)).toList();
    }

    /** Returns the {@link #hosts} and the {@link #standIns}, for whatever checks or configures the cluster before the removals. */
    public List<HostView> servingHosts() {
        return Stream.concat(controlPlanes.stream(), workers.stream()).toList();
    }

    /** Returns the reachable hosts that are not nodes yet. */
    public List<HostView> joining() {
        return hosts().stream()
                .filter(host -> host.facts().reachable() && !host.member())
                .toList();
    }

    /** Returns a copy without the {@link #joining} hosts. */
    public ClusterView nodes() {
        return without(joining());
    }

    /** Returns the observed hosts to remove. Empty unless host removal was requested. */
    public List<HostView> leaving() {
        if (!desired.options().removeHosts()) {
            return List.of();
        }
        if (leaving == null) {
            leaving = unlisted().hosts().stream()
                    .filter(host -> facts.host(host.displayName()).isPresent())
                    .map(this::leaving)
                    .toList();
        }
        return leaving;
    }

    /** Uses the Node through which the host was found, regardless of which machine now has that address. */
    private HostView leaving(HostConfig host) {
        var node = Objects.requireNonNull(node(host.hostname()), "a host that is being removed must have a node");
        return view(host, node.controlPlane() ? NodeRole.CONTROL_PLANE : NodeRole.WORKER)
                .with(node);
    }

    /** Returns the nodes that match no host in the manifest. */
    public UnlistedNodes unlisted() {
        return new UnlistedNodes(manifest(), facts);
    }

    /** Whether to remove nodes that match no host in the manifest. */
    public boolean removesHosts() {
        return desired.options().removeHosts();
    }

    /** Returns the host that runs {@code kubeadm init}, or empty if a control plane already exists. */
    public Optional<HostView> toInitialise() {
        if (controlPlanes.stream().anyMatch(HostView::member)) {
            return Optional.empty();
        }
        var leader = manifest().leader().displayName();
        return controlPlanes.stream()
                .filter(host -> host.facts().cluster().any())
                .findFirst()
                .or(() -> controlPlanes.stream()
                        .filter(host -> host.name().equals(leader))
                        .findFirst());
    }

    /** The request's options as the record of one operation. */
    public <T extends Record> T options(Class<T> type) {
        return desired.options().as(type);
    }

    public boolean accepts(Loss loss) {
        return options(Loss.Accepted.class).acceptLoss().contains(loss);
    }

    public OsCatalog catalog() {
        return catalog;
    }

    /**
     * Returns the start of the next maintenance window in epoch milliseconds, or 0 if none applies. Drift is only
     * reported until then.
     */
    public long reportUntilMs() {
        return desired.options().reportUntilMs();
    }

    /** Whether a reconcile fixes this kind of drift. Fixing packages or containerd also fixes their repositories. */
    public boolean fixes(DriftKind kind) {
        var fix = desired.options().fix();
        return fix.contains(kind)
                || (kind == DriftKind.repositories
                        && (fix.contains(DriftKind.packages) || fix.contains(DriftKind.containerd)));
    }

    /** Kubernetes version without a leading v. */
    public String version() {
        return manifest().versions().kubernetes();
    }

    private List<HostView> views(List<HostConfig> hosts, NodeRole role) {
        return hosts.stream()
                .filter(host -> included.test(host.displayName()))
                .map(host -> view(host, role))
                .toList();
    }

    private HostView view(HostConfig host, NodeRole role) {
        var seen = facts.host(host.displayName()).orElseGet(() -> unobserved(host));
        var family = catalog.familyOf(seen.os().id()).orElse(null);
        var defaultName = DefaultNodeName.of(manifest().cloudProvider(), seen, facts.api());
        var view = new HostView(host, seen, role, family, defaultName, null);
        return new HostView(host, seen, role, family, defaultName, node(view.nodeName()));
    }

    private @Nullable NodeFacts node(String name) {
        return facts.api().nodes().stream()
                .filter(node -> node.name().equals(name))
                .findFirst()
                .orElse(null);
    }

    private static HostFacts unobserved(HostConfig host) {
        return HostFacts.unreachable(
                host.displayName(),
                new Failure(
                        FailureKind.RUNTIME, "observe the host", host.displayName(), "the host was not observed", ""));
    }
}
