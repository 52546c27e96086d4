package dev.kubeone.steps.os;

import dev.kubeone.catalog.components.Component;
import dev.kubeone.catalog.components.ComponentCatalog;
import dev.kubeone.model.components.WantedComponents;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.HostGuard;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.plan.Problem;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** What Kubernetes needs from a machine and its operating system. */
public final class OsGuards {
    private OsGuards() {}

    /**
     * Warns if the manifest specifies a different operating system than the detected one, which may indicate the wrong
     * host.
     */
    public static final class NamedOperatingSystem implements Guard {
        @Override
        public List<String> warnings(ClusterView view) {
            return view.servingHosts().stream()
                    .filter(NamedOperatingSystem::another)
                    .map(host -> host.name() + ": the manifest specifies "
                            + host.config().operatingSystem() + ", but the host runs "
                            + host.facts().os().id() + ", which takes precedence")
                    .toList();
        }

        private static boolean another(HostView host) {
            var named = host.config().operatingSystem();
            var found = host.facts().os().id();
            return !named.isEmpty()
                    && !found.isEmpty()
                    && !(host.supported() && host.family().calls(named, found));
        }
    }

    /** Warns, once for all new hosts, about operating system releases on which the tests have never run. */
    static final class UntestedSystem implements Guard {
        @Override
        public List<String> warnings(ClusterView view) {
            var hosts = view.servingHosts().stream()
                    .filter(host -> host.supported() && !host.member())
                    .filter(host -> !host.family().tested().contains(release(host)))
                    .collect(Collectors.groupingBy(
                            UntestedSystem::release,
                            TreeMap::new,
                            Collectors.mapping(HostView::name, Collectors.joining(", "))));
            var systems = hosts.entrySet().stream()
                    .map(system -> system.getKey() + " (" + system.getValue() + ")")
                    .collect(Collectors.joining(", "));
            return hosts.isEmpty()
                    ? List.of()
                    : List.of("kubeone has not been tested on " + systems
                            + "; try a test cluster first, and see docs/getting-started/install.md#host-systems");
        }

        private static String release(HostView host) {
            return (host.facts().os().id() + " " + host.facts().os().versionId()).strip();
        }
    }

    /** kubeadm 1.33 refuses to set up a node on a kernel before 4.19, such as that of RHEL 8. Later releases only warn. */
    static final class KernelVersion extends HostGuard {
        private static final Pattern OLD = Pattern.compile("(3\\.\\d+|4\\.(\\d|1[0-8]))\\..*");

        @Override
        protected Optional<Problem> check(ClusterView view, HostView host) {
            var kernel = host.facts().machine().kernel();
            return !host.member()
                            && view.version().startsWith("1.33.")
                            && OLD.matcher(kernel).matches()
                    ? Problem.of(
                            "kubeadm 1.33 requires kernel 4.19 or newer, but the host runs " + kernel,
                            "use Kubernetes 1.34 or newer, or a newer operating system")
                    : Optional.empty();
        }
    }

    /** Warns about cgroup v1, which works but is deprecated in Kubernetes. */
    public static final class CgroupVersion implements Guard {
        @Override
        public List<String> warnings(ClusterView view) {
            var hosts = view.servingHosts().stream()
                    .filter(host -> host.facts().machine().cgroupVersion() == 1)
                    .map(host -> host.name())
                    .collect(Collectors.joining(", "));
            return hosts.isEmpty()
                    ? List.of()
                    : List.of(
                            hosts
                                    + ": cgroup v1 is deprecated in Kubernetes 1.35, and from that version kubeadm's SystemVerification is skipped on such hosts; plan an operating system upgrade");
        }
    }

    /** Checks kubeadm's preflight requirements for a control plane: two CPUs and 1700 MB of memory. */
    public static final class EnoughResources extends HostGuard {
        private static final int CPUS = 2;
        private static final long MEMORY_MB = 1700;

        @Override
        protected Optional<Problem> check(ClusterView view, HostView host) {
            var machine = host.facts().machine();
            if (!host.controlPlane() || host.member()) {
                return Optional.empty();
            }
            if (machine.cpus() < CPUS) {
                return Problem.of(
                        "a control plane needs " + CPUS + " CPUs, but the host has " + machine.cpus(),
                        "use a larger machine");
            }
            if (machine.memoryMb() < MEMORY_MB) {
                return Problem.of(
                        "a control plane needs " + MEMORY_MB + " MB of memory, but the host has " + machine.memoryMb()
                                + " MB",
                        "use a larger machine");
            }
            return Optional.empty();
        }
    }

    /** An image that needs instructions which a processor lacks only crashes, with the cause in its container's log. */
    static final class ProcessorFeatures {
        private ProcessorFeatures() {}

        /** The flags to look for, separated by spaces. */
        static String ofAllComponents() {
            return ComponentCatalog.bundled().components().stream()
                    .flatMap(component -> component.amd64Flags().stream())
                    .distinct()
                    .collect(Collectors.joining(" "));
        }

        static Optional<Problem> missing(ClusterView view, HostView host) {
            var lacks = OsCheck.OS.of(host).missingCpuFlags();
            return lacks.isEmpty()
                    ? Optional.empty()
                    : WantedComponents.of(view.manifest()).stream()
                            .flatMap(component -> problem(component, lacks).stream())
                            .findFirst();
        }

        private static Optional<Problem> problem(Component component, List<String> lacks) {
            var missing =
                    component.amd64Flags().stream().filter(lacks::contains).toList();
            return missing.isEmpty()
                    ? Optional.empty()
                    : Problem.of(
                            component.name() + " needs processor features that the host lacks: "
                                    + String.join(", ", missing),
                            "give the virtual machine a newer processor model, such as QEMU's host or Nehalem, or choose an alternative to "
                                    + component.wanted());
        }
    }
}
