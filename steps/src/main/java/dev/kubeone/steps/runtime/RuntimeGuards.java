package dev.kubeone.steps.runtime;

import static dev.kubeone.steps.packages.PackagesCheck.PACKAGES;

import dev.kubeone.model.plan.Blocker;
import dev.kubeone.steps.packages.PackagesCheck;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.HostGuard;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.plan.Problem;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks a host's container runtime. */
public final class RuntimeGuards {
    private RuntimeGuards() {}

    /** Blocks a run that would replace a container runtime of another origin, unless the manifest allows that. */
    public static final class OtherContainerRuntimes extends HostGuard {
        private static final String ALLOW = "set hostPolicy.containerRuntimes: replace in the manifest";

        @Override
        protected Optional<Problem> check(ClusterView view, HostView host) {
            if (PackagesCheck.replaces(view.manifest())) {
                return Optional.empty();
            }
            var facts = PACKAGES.of(host);
            if (!facts.conflicts().isEmpty()) {
                return Problem.of(
                        "installing the containerd package would remove " + String.join(", ", facts.conflicts())
                                + " and stop the containers running there",
                        host.member()
                                ? ALLOW + ", which drains the node first"
                                : "remove them from the host, or " + ALLOW);
            }
            return !facts.unpackagedRuntime().isEmpty()
                            && host.supported()
                            && new InstallContainerd().needed(view, host).isPresent()
                    ? Problem.of(
                            "the node uses " + String.join(", ", facts.unpackagedRuntime())
                                    + " instead of the containerd package",
                            ALLOW + ", which drains the node and moves those files aside")
                    : Optional.empty();
        }
    }

    /**
     * Detects custom runtimes and data directories in config.toml. Overwriting the file would lose them and the pods that
     * use them. On an existing node, the file is left unchanged.
     */
    public static final class ContainerdSettings implements Guard {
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
                    .filter(host -> host.member()
                            && host.facts().software().containerd().startsWith("1."))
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
}
