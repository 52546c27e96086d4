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

/** What version a node has, and what is still missing of the wanted one. */
public final class NodeVersion {
    private NodeVersion() {}

    /** Whether nothing of the host has to be moved any more. */
    public static boolean upgraded(ClusterView view, HostView host) {
        return !controlPlaneDiffers(view, host) && !kubeletDiffers(view, host);
    }

    public static boolean controlPlaneDiffers(ClusterView view, HostView host) {
        return !controlPlane(view, host).isEmpty();
    }

    public static boolean kubeletDiffers(ClusterView view, HostView host) {
        return !kubelet(view, host).isEmpty();
    }

    /** What of the host's control plane is not at the version; nothing if all is, and on workers. */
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

    /** What of kubelet and kubectl is not at the version: as installed, and as the node reports that it runs. */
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

    /** Which of the three programs of Kubernetes are not installed at the version. */
    public static List<Difference> programs(Software software, String version) {
        return Stream.of(
                        program("kubelet", software.kubelet(), version),
                        program("kubeadm", software.kubeadm(), version),
                        program("kubectl", software.kubectl(), version))
                .flatMap(Optional::stream)
                .toList();
    }

    /** How a program is not at its version, or empty if it is. */
    public static Optional<Difference> program(String name, String is, String should) {
        if (is.equals(should)) {
            return Optional.empty();
        }
        return Optional.of(is.isEmpty() ? Difference.missing(name) : Difference.of(name, is, should));
    }
}
