package dev.kubeone.steps.runtime;

import dev.kubeone.model.plan.Blocker;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.HostView;
import java.util.List;

/**
 * Detects custom runtimes and data directories in config.toml. Overwriting the file would lose them and the pods that
 * use them. On an existing node, the file is left unchanged.
 */
public final class ContainerdSettings implements Guard {
    @Override
    public List<Blocker> blockers(ClusterView view) {
        return view.hosts().stream()
                .filter(host -> !host.member() && !found(host).isEmpty())
                .map(host -> blocker(
                        host.name(),
                        ContainerdConfig.PATH + " sets " + found(host)
                                + ", which would be lost because kubeone manages this file",
                        "move these settings to a file in " + ContainerdConfig.FOLDER
                                + ", which containerd also reads"))
                .toList();
    }

    @Override
    public List<String> warnings(ClusterView view) {
        return view.hosts().stream()
                .filter(host -> host.member() && !found(host).isEmpty())
                .map(host -> host.name() + ": " + ContainerdConfig.PATH + " sets " + found(host)
                        + "; the manifest's containerd settings are not applied to it until these settings are moved to a"
                        + " file in " + ContainerdConfig.FOLDER)
                .toList();
    }

    private static String found(HostView host) {
        return String.join(", ", RuntimeCheck.RUNTIME.of(host).customSettings());
    }
}
