package dev.kubeone.steps.operation.upgrade;

import dev.kubeone.model.digest.Sha256;
import dev.kubeone.model.facts.ApiFacts;
import dev.kubeone.model.facts.ApiFacts.NodeFacts;
import dev.kubeone.model.facts.CheckFact;
import dev.kubeone.model.facts.ClusterFacts;
import dev.kubeone.model.facts.ComponentFacts;
import dev.kubeone.model.facts.HostFacts;
import dev.kubeone.model.facts.HostFacts.Software;
import dev.kubeone.model.facts.RecordFacts;
import dev.kubeone.steps.apiserver.ControlPlaneFiles;
import dev.kubeone.steps.etcd.storage.EtcdVersion;
import dev.kubeone.steps.kubeadm.ComponentFlags;
import dev.kubeone.steps.kubernetes.Cordon;
import dev.kubeone.steps.packages.Repositories;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.runtime.ContainerdVersion;
import dev.kubeone.steps.versions.UpgradePath;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Predicts the facts after one hop of an upgrade, for planning the next hop. Has no side effects. */
final class FactsAfter {
    private final ClusterView at;
    private final UpgradePath.Hop hop;

    /** @param at the view from which the hop was planned */
    FactsAfter(ClusterView at, UpgradePath.Hop hop) {
        this.at = at;
        this.hop = hop;
    }

    /** Returns the view for planning the next hop or the steps after the upgrade. */
    ClusterView picture() {
        return at.seeing(facts());
    }

    private ClusterFacts facts() {
        var views = at.hosts().stream().collect(Collectors.toMap(HostView::name, view -> view));
        var hosts = at.facts().hosts().stream()
                .map(facts -> views.containsKey(facts.host()) ? host(views.get(facts.host())) : facts)
                .toList();
        return at.facts().with(hosts, api(at.facts().api()));
    }

    private HostFacts host(HostView view) {
        var facts = view.facts();
        var fetched = view.controlPlane() || hop.movesKubelets();
        return facts.toBuilder()
                .software(fetched ? software(view) : facts.software())
                .checks(fetched ? checks(view) : facts.checks())
                .files(fetched ? files(view) : facts.files())
                .components(view.controlPlane() ? components(view) : facts.components())
                .record(hop.movesKubelets() ? recorded() : facts.record())
                .build();
    }

    private List<CheckFact> checks(HostView host) {
        var removed = new Repositories(at.manifest(), host).retired();
        return host.facts().checks().stream()
                .filter(fact -> !removed.contains(fact.value(0)))
                .toList();
    }

    private RecordFacts recorded() {
        return new RecordFacts(hop.version(), List.of());
    }

    private Software software(HostView host) {
        var now = host.facts().software();
        return new Software(
                ContainerdVersion.nextLine(at, host)
                        .filter(any -> hop.movesKubelets())
                        .orElse(now.containerd()),
                hop.movesKubelets() ? hop.version() : now.kubelet(),
                hop.version(),
                hop.movesKubelets() ? hop.version() : now.kubectl(),
                now.cniPlugins(),
                now.held(),
                now.activeUnits(),
                now.enabledUnits());
    }

    /**
     * Each minor release has a separate repository. An upgrade also writes the files that API server flags reference.
     */
    private Map<String, String> files(HostView view) {
        var files = new HashMap<>(view.facts().files());
        var list = new Repositories(at.manifest(), view).kubernetesList();
        if (!list.isEmpty()) {
            var repositories = view.family().packages().orElseThrow().repositories();
            files.put(repositories.kubernetes().path(), Sha256.hex(list));
        }
        if (view.controlPlane()) {
            ControlPlaneFiles.of(at.manifest(), at.files()).forEach(file -> files.put(file.path(), file.digest()));
        }
        return files;
    }

    private ComponentFacts components(HostView host) {
        var now = host.facts().components();
        var flags = ComponentFlags.wanted(at, host);
        var versions = new HashMap<>(now.versions());
        ComponentFacts.OF_KUBERNETES.forEach(name -> versions.computeIfPresent(name, (pod, old) -> hop.version()));
        EtcdVersion.selected(at).ifPresent(tag -> versions.replace("etcd", tag));
        return now.toBuilder()
                .versions(versions)
                .unfinished("")
                .upgraded(hop.version())
                .apiServerFlags(
                        now.apiServerFlags().isEmpty()
                                ? Map.of()
                                : flags.getOrDefault(ComponentFlags.API_SERVER, Map.of()))
                .flags(now.flags().isEmpty() ? Map.of() : flags)
                .build();
    }

    private ApiFacts api(ApiFacts now) {
        var ours = at.hosts().stream().map(HostView::nodeName).collect(Collectors.toSet());
        var nodes = now.nodes().stream()
                .map(node -> hop.movesKubelets() && ours.contains(node.name()) ? moved(node) : node)
                .toList();
        return now.toBuilder().version(hop.version()).nodes(nodes).build();
    }

    private NodeFacts moved(NodeFacts node) {
        var annotations = new HashMap<>(node.annotations());
        var closedByUs = annotations.remove(Cordon.CORDONED) != null;
        return node.toBuilder()
                .schedulable(node.schedulable() || closedByUs)
                .kubeletVersion(hop.version())
                .annotations(annotations)
                .build();
    }
}
