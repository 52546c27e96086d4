package dev.kubeone.steps.runtime;

import dev.kubeone.model.plan.Blocker;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.HostView;
import java.util.List;
import java.util.stream.Stream;

/**
 * Detects custom runtimes and data directories in config.toml. Overwriting the file would lose them and the pods that
 * use them. On an existing node, the file is left unchanged.
 */
public final class ContainerdSettings implements Guard {
    @Override
    public List<Blocker> blockers(ClusterView view) {
        return view.servingHosts().stream()
                .filter(host -> !host.member() && !found(host).isEmpty())
                .map(host -> blocker(
                        host.name(),
                        ContainerdConfig.PATH + " sets " + found(host)
                                + ", which would be lost because kubeone manages this file",
                        "move these settings to a file in " + ContainerdConfig.DIRECTORY
                                + ", which containerd also reads"))
                .toList();
    }

    @Override
    public List<String> warnings(ClusterView view) {
        return Stream.concat(unmanaged(view), leavingVersion1(view)).toList();
    }

    private static Stream<String> leavingVersion1(ClusterView view) {
        return view.servingHosts().stream()
                .filter(host ->
                        host.member() && host.facts().software().containerd().startsWith("1."))
                .filter(host -> ContainerdVersion.wanted(view, host).startsWith("2"))
                .map(host -> host.name()
                        + ": containerd 2 cannot pull Schema 1 images, and its default seccomp profile blocks io_uring;"
                        + " pods keep their limit of open files");
    }

    private static Stream<String> unmanaged(ClusterView view) {
        return view.servingHosts().stream()
                .filter(host -> host.member() && !found(host).isEmpty())
                .map(host -> host.name() + ": " + ContainerdConfig.PATH + " sets " + found(host)
                        + "; the manifest's containerd settings are not applied to it until these settings are moved to a"
                        + " file in " + ContainerdConfig.DIRECTORY);
    }

    private static String found(HostView host) {
        return String.join(", ", RuntimeCheck.RUNTIME.of(host).customSettings());
    }
}
