package dev.kubeone.steps.runtime;

import dev.kubeone.model.plan.Blocker;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.HostView;
import java.util.List;

/**
 * Runtimes and folders that somebody has set in containerd's own file are lost when it is written, and pods with them. On a
 * node the file stays as it is.
 */
public final class ContainerdSettings implements Guard {
    @Override
    public List<Blocker> blockers(ClusterView view) {
        return view.hosts().stream()
                .filter(host -> !host.member() && !found(host).isEmpty())
                .map(host -> blocker(
                        host.name(),
                        ContainerdConfig.PATH + " sets " + found(host) + ", which would be lost: the file is kubeone's",
                        "move these settings to a file in " + ContainerdConfig.FOLDER
                                + ", which containerd reads as well"))
                .toList();
    }

    @Override
    public List<String> warnings(ClusterView view) {
        return view.hosts().stream()
                .filter(host -> host.member() && !found(host).isEmpty())
                .map(host -> host.name() + ": " + ContainerdConfig.PATH + " sets " + found(host)
                        + ": it stays as it is, whatever the manifest says of containerd, until these settings are in a"
                        + " file in " + ContainerdConfig.FOLDER)
                .toList();
    }

    private static String found(HostView host) {
        return String.join(", ", RuntimeCheck.RUNTIME.of(host).customSettings());
    }
}
