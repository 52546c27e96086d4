package dev.kubeone.steps.step;

import dev.kubeone.model.facts.ComponentFacts;
import dev.kubeone.model.facts.HostFacts.Software;
import dev.kubeone.model.plan.Difference;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Compares the component versions of a node with the target version. */
public final class NodeVersion {
    private NodeVersion() {}

    /** Whether the host is fully upgraded. */
    public static boolean upgraded(ClusterView view, HostView host) {
        return !controlPlaneDiffers(view, host) && !kubeletDiffers(view, host);
    }

    public static boolean controlPlaneDiffers(ClusterView view, HostView host) {
        return !controlPlane(view, host).isEmpty();
    }

    public static boolean kubeletDiffers(ClusterView view, HostView host) {
        return !kubelet(view, host).isEmpty();
    }

    /** Returns the control plane components that are not at the target version; none on workers. */
    public static List<Difference> controlPlane(ClusterView view, HostView host) {
        if (!host.controlPlane()) {
            return List.of();
        }
        var components = host.facts().components();
        if (!components.unfinished().isEmpty()) {
            return List.of(Difference.because("an upgrade to " + components.unfinished() + " did not finish"));
        }
        return components.allAt(view.version())
                ? List.of()
                : ComponentFacts.OF_KUBERNETES.stream()
                        .flatMap(name -> program(name, components.version(name), view.version()).stream())
                        .toList();
    }

    /**
     * Compares the installed kubelet and kubectl, and the kubelet version that the node reports, with the target
     * version.
     */
    public static List<Difference> kubelet(ClusterView view, HostView host) {
        var software = host.facts().software();
        var found = new ArrayList<Difference>();
        program("kubelet", software.kubelet(), view.version()).ifPresent(found::add);
        program("kubectl", software.kubectl(), view.version()).ifPresent(found::add);
        if (host.node() != null && !host.node().kubeletVersion().equals(view.version())) {
            found.add(Difference.of("the running kubelet", host.node().kubeletVersion(), view.version()));
        }
        return found;
    }

    /** Compares the installed kubelet, kubeadm and kubectl with the version. */
    public static List<Difference> programs(Software software, String version) {
        return Stream.of(
                        program("kubelet", software.kubelet(), version),
                        program("kubeadm", software.kubeadm(), version),
                        program("kubectl", software.kubectl(), version))
                .flatMap(Optional::stream)
                .toList();
    }

    /** Returns the difference, or empty if the binary has the desired version. */
    public static Optional<Difference> program(String name, String is, String should) {
        if (is.equals(should)) {
            return Optional.empty();
        }
        return Optional.of(is.isEmpty() ? Difference.missing(name) : Difference.of(name, is, should));
    }
}
