package dev.kubeone.steps.plan;

import dev.kubeone.catalog.os.OsCatalog;
import dev.kubeone.model.facts.ApiFacts.NodeFacts;
import dev.kubeone.model.facts.ClusterFacts;
import dev.kubeone.model.facts.DefaultNodeName;
import dev.kubeone.model.facts.HostFacts;
import dev.kubeone.model.facts.UnlistedNodes;
import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.FileBundle;
import dev.kubeone.model.messages.NamedFiles;
import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.steps.addons.objects.ObjectSet;
import dev.kubeone.steps.secrets.CloudCredentials;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The whole view that a plan is made from: manifest, files beside it, facts, and every host's view of them. */
public final class ClusterView {
    private final DesiredCluster desired;
    private final ClusterFacts facts;
    private final List<HostView> controlPlanes;
    private final List<HostView> workers;
    private final OsCatalog catalog;
    private final Predicate<String> asked;

    /** @param asked which hosts of the manifest it is of, by their display names */
    private ClusterView(DesiredCluster desired, ClusterFacts facts, OsCatalog catalog, Predicate<String> asked) {
        this.desired = desired;
        this.facts = facts;
        this.catalog = catalog;
        this.asked = asked;
        this.controlPlanes = views(manifest().controlPlane().hosts(), Role.CONTROL_PLANE);
        this.workers = views(manifest().staticWorkers().hosts(), Role.WORKER);
    }

    /** A view of all hosts of the manifest. */
    public static ClusterView of(DesiredCluster desired, ClusterFacts facts, OsCatalog catalog) {
        return new ClusterView(desired, facts, catalog, any -> true);
    }

    /** The same wish, only that another version is wanted. */
    public ClusterView to(String version) {
        return new ClusterView(desired.to(version), facts, catalog, asked);
    }

    /** The same wish before other facts: those that will be seen when a part of a plan is behind. */
    public ClusterView seeing(ClusterFacts seen) {
        return new ClusterView(desired, seen, catalog, asked);
    }

    /** The same wish, of these hosts only; what stands in files and in the cluster is still that of the whole manifest. */
    public ClusterView only(Collection<HostView> hosts) {
        var names = hosts.stream().map(HostView::name).collect(Collectors.toSet());
        return new ClusterView(desired, facts, catalog, names::contains);
    }

    /** The same wish, where all that has drifted is brought back. */
    public ClusterView fixingAll() {
        var all = desired.options().withFix(EnumSet.allOf(DriftKind.class));
        return new ClusterView(desired.with(all), facts, catalog, asked);
    }

    /** Whether the plan lists every difference, not only the first ones. */
    public boolean allDifferences() {
        return desired.options().allDifferences();
    }

    public KubeOneCluster manifest() {
        return desired.manifest();
    }

    /** All objects that the cluster has because its manifest says so, but those that hold credentials. */
    public List<ObjectSet> components() {
        return desired.components().of(manifest(), bundle());
    }

    /** Files that the manifest names one by one. */
    public NamedFiles files() {
        return bundle().named();
    }

    /** References to what a provider's controllers need to know, by the names of a step's inputs. */
    public Map<String, String> credentials() {
        return CloudCredentials.references(manifest(), bundle());
    }

    /** Everything that came with the manifest. */
    public FileBundle bundle() {
        return desired.files();
    }

    public ClusterFacts facts() {
        return facts;
    }

    public List<HostView> controlPlanes() {
        return controlPlanes;
    }

    /** Names of the manifest's control planes that this picture leaves out: they are none yet. */
    public List<String> waitingControlPlanes() {
        return manifest().controlPlane().hosts().stream()
                .map(HostConfig::displayName)
                .filter(asked.negate())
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

    /** Control planes first, in the manifest's order. */
    public List<HostView> hosts() {
        return Stream.concat(controlPlanes.stream(), workers.stream()).toList();
    }

    /** Hosts that are to leave the cluster and were looked at: none unless that was asked for. */
    public List<HostView> leaving() {
        if (!desired.options().removeHosts()) {
            return List.of();
        }
        return unlisted().hosts().stream()
                .filter(host -> facts.host(host.displayName()).isPresent())
                .map(this::leaving)
                .toList();
    }

    /** Its Node is the one that it was found by, whatever the machine at that address is now. */
    private HostView leaving(HostConfig host) {
        var node = Objects.requireNonNull(node(host.hostname()), "a host that is being removed must have a node");
        return view(host, node.controlPlane() ? Role.CONTROL_PLANE : Role.WORKER)
                .with(node);
    }

    /** Nodes that belong to no host of the manifest. */
    public UnlistedNodes unlisted() {
        return new UnlistedNodes(manifest(), facts);
    }

    /** Whether nodes that belong to no host of the manifest are to leave the cluster. */
    public boolean removesHosts() {
        return desired.options().removeHosts();
    }

    /** The host that {@code kubeadm init} runs on, or empty where a control plane exists already. */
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

    public OsCatalog catalog() {
        return catalog;
    }

    /** When a maintenance window opens before which nothing is brought back, epoch milliseconds; 0 if there is none. */
    public long reportUntilMs() {
        return desired.options().reportUntilMs();
    }

    /** Whether a reconcile brings back what has drifted in this respect. Packages come from repositories that are right. */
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

    private List<HostView> views(List<HostConfig> hosts, Role role) {
        return hosts.stream()
                .filter(host -> asked.test(host.displayName()))
                .map(host -> view(host, role))
                .toList();
    }

    private HostView view(HostConfig host, Role role) {
        var seen = facts.host(host.displayName()).orElseGet(() -> notLookedAt(host));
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

    private static HostFacts notLookedAt(HostConfig host) {
        return HostFacts.unreachable(
                host.displayName(),
                new Failure(
                        FailureKind.RUNTIME, "observe the host", host.displayName(), "the host was not observed", ""));
    }
}
