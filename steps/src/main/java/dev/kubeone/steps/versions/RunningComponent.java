package dev.kubeone.steps.versions;

import dev.kubeone.catalog.releases.KubernetesVersion;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A running Kubernetes component with its location and version. */
record RunningComponent(String name, String where, KubernetesVersion version) {
    static final String API_SERVER = "kube-apiserver";
    static final String KUBELET = "kubelet";
    static final List<String> STATIC = List.of(API_SERVER, "kube-controller-manager", "kube-scheduler");

    /** Returns all components whose version was observed. */
    static List<RunningComponent> of(ClusterView view) {
        var kubelets = view.facts().api().nodes().stream()
                .flatMap(node -> component(KUBELET, node.name(), node.kubeletVersion()).stream());
        return Stream.concat(view.servingHosts().stream().flatMap(RunningComponent::staticPods), kubelets)
                .toList();
    }

    static List<RunningComponent> apiServers(ClusterView view) {
        return of(view).stream()
                .filter(component -> component.name().equals(API_SERVER))
                .toList();
    }

    private static Stream<RunningComponent> staticPods(HostView host) {
        return STATIC.stream()
                .flatMap(name ->
                        component(name, host.name(), host.facts().components().version(name)).stream());
    }

    private static Optional<RunningComponent> component(String name, String where, String version) {
        return KubernetesVersion.parse(version).map(parsed -> new RunningComponent(name, where, parsed));
    }

    @Override
    public String toString() {
        return name + " on " + where + " (" + version + ")";
    }
}
