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
import dev.kubeone.steps.operation.Release;
import dev.kubeone.steps.packages.Repositories;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.runtime.ContainerdVersion;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Predicts the facts after one release of an upgrade, for planning the next one. Has no side effects.
 *
 * @param at the view from which the release was planned
 */
record FactsAfter(ClusterView at, Release release) {
    /** Returns the view for planning the next release or the steps after the upgrade. */
    ClusterView view() {
        return at.seeing(facts());
    }

    private ClusterFacts facts() {
        var views = at.servingHosts().stream().collect(Collectors.toMap(HostView::name, view -> view));
        var hosts = at.facts().hosts().stream()
                .map(facts -> views.containsKey(facts.host()) ? host(views.get(facts.host())) : facts)
                .toList();
        return at.facts().with(hosts, api(at.facts().api()));
    }

    private HostFacts host(HostView view) {
        var facts = view.facts();
        var fetched = view.controlPlane() || release.upgradesKubelets();
        return facts.toBuilder()
                .software(fetched ? software(view) : facts.software())
                .checks(fetched ? checks(view) : facts.checks())
                .files(fetched ? files(view) : facts.files())
                .components(view.controlPlane() ? components(view) : facts.components())
                .record(release.upgradesKubelets() ? recorded() : facts.record())
                .build();
    }

    private List<CheckFact> checks(HostView host) {
        var removed = new Repositories(at.manifest(), host).retired();
        return host.facts().checks().stream()
                .filter(fact -> !removed.contains(fact.value(0)))
                .toList();
    }

    private RecordFacts recorded() {
        return new RecordFacts(release.version(), List.of());
    }

    private Software software(HostView host) {
        var now = host.facts().software();
        return new Software(
                ContainerdVersion.nextLine(at, host)
                        .filter(any -> release.upgradesKubelets())
                        .orElse(now.containerd()),
                release.upgradesKubelets() ? release.version() : now.kubelet(),
                release.version(),
                release.upgradesKubelets() ? release.version() : now.kubectl(),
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
        ComponentFacts.OF_KUBERNETES.forEach(name -> versions.computeIfPresent(name, (pod, old) -> release.version()));
        EtcdVersion.selected(at).ifPresent(tag -> versions.replace("etcd", tag));
        return now.toBuilder()
                .versions(versions)
                .unfinished("")
                .upgraded(release.version())
                .apiServerFlags(
                        now.apiServerFlags().isEmpty()
                                ? Map.of()
                                : flags.getOrDefault(ComponentFlags.API_SERVER, Map.of()))
                .flags(now.flags().isEmpty() ? Map.of() : flags)
                .build();
    }

    private ApiFacts api(ApiFacts now) {
        var ours = at.servingHosts().stream().map(HostView::nodeName).collect(Collectors.toSet());
        var nodes = now.nodes().stream()
                .map(node -> release.upgradesKubelets() && ours.contains(node.name()) ? moved(node) : node)
                .toList();
        return now.toBuilder().version(release.version()).nodes(nodes).build();
    }

    private NodeFacts moved(NodeFacts node) {
        var annotations = new HashMap<>(node.annotations());
        var closedByUs = annotations.remove(Cordon.CORDONED) != null;
        return node.toBuilder()
                .schedulable(node.schedulable() || closedByUs)
                .kubeletVersion(release.version())
                .annotations(annotations)
                .build();
    }
}
