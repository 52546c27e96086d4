package dev.kubeone.steps.os;

import dev.kubeone.model.facts.HostFacts;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.manifest.HostPolicy;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.steps.check.HostCheck;
import dev.kubeone.steps.check.Scope;
import dev.kubeone.steps.plan.BareHostGuard;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Fault;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.HostGuard;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.plan.Problem;
import dev.kubeone.steps.proxy.HostProxy;
import dev.kubeone.steps.proxy.SystemProxy;
import dev.kubeone.steps.scripts.Script;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The operating system: kernel, swap, SELinux, proxy and clock. */
public final class OsCheck extends HostCheck<OsCheck.Facts> {
    public static final OsCheck OS = new OsCheck();

    private static final long MAX_SKEW_MS = 30_000;

    /**
     * @param advertised interfaces whose default IPv6 route the kernel has from router advertisements
     * @param otherJobs jobs that another run is executing on the host
     */
    public record Facts(
            List<Swap> swap,
            List<MissingModule> missingModules,
            List<Sysctl> sysctls,
            List<String> missingPrograms,
            List<String> missingCpuFlags,
            boolean networkManager,
            boolean needrestart,
            boolean selinuxEnforcing,
            List<String> advertised,
            Optional<SystemProxy> proxy,
            List<Service> services,
            List<Job> otherJobs) {}

    /** @param services the units that set up swap at boot */
    public record Swap(String device, String services) {}

    /** @param remedy "" if all modules of the running kernel are gone */
    public record MissingModule(String name, String remedy) {}

    /** A pre-existing "name=value" for a setting that a node needs. */
    public record Sysctl(String file, String assignment) {}

    /** A service of a node that runs with proxy settings, and their {@link HostProxy#id}. */
    public record Service(String name, String proxyId) {}

    public record Job(String name, String since) {}

    private OsCheck() {
        super("os", "the operating system", Facts.class, 45);
        guard(
                Scope.CONFIGURE,
                HostGuard.of("NoOtherRun", this::otherRun),
                HostGuard.of("SupportedOs", this::unsupported));
        guard(
                Scope.INSTALL,
                HostGuard.of("ClockSkew", (view, host) -> skew(host.facts())),
                new OsGuards.CgroupVersion(),
                HostGuard.of("ProcessorFeatures", OsGuards.ProcessorFeatures::missing),
                new OsGuards.NamedOperatingSystem());
        guard(
                Scope.JOIN,
                new OsGuards.EnoughResources(),
                new BareHostGuard("KernelModules", this::modules),
                new OsGuards.KernelVersion(),
                HostGuard.of("RequiredPrograms", (view, host) -> HostPrograms.unobtainable(host)),
                new OsGuards.UntestedSystem());
    }

    @Override
    public Script collector() {
        return super.collector().knowing("observe").with("os/swap.sh", "os/proxy.sh");
    }

    @Override
    public Map<String, String> environment(KubeOneCluster manifest, HostConfig host) {
        return Map.of(
                "PROGRAMS",
                HostPrograms.ofAllFamilies().collect(Collectors.joining(" ")),
                "CPU_FLAGS",
                OsGuards.ProcessorFeatures.ofAllComponents(),
                "MODULES",
                String.join(" ", HostFiles.WANTED_MODULES),
                "SYSCTLS",
                String.join(" ", new TreeSet<>(HostFiles.WANTED_SYSCTL.keySet())));
    }

    public Guard rootAccess() {
        return HostGuard.of(
                "RootAccess",
                (view, host) -> host.facts().machine().root()
                        ? Optional.empty()
                        : Problem.of(
                                "user " + host.config().sshUsername() + " is not root and cannot use sudo",
                                "allow the user to use sudo, set sudoPassword if it requires one, or set sshUsername"));
    }

    /** The workflow ID locks a cluster only within one Temporal server. A run of another server shows only on the hosts. */
    private Optional<Problem> otherRun(ClusterView view, HostView host) {
        return of(host).otherJobs().stream()
                .findFirst()
                .map(job -> new Problem(
                        "another run is active on the host: " + job.name() + ", since " + job.since(),
                        "wait for it to finish; kubeone-client status shows it on the Temporal server that runs it"));
    }

    private Optional<Problem> unsupported(ClusterView view, HostView host) {
        return host.supported()
                ? Optional.empty()
                : Problem.of(
                        "operating system " + host.facts().os().name() + " is not supported",
                        "use one of: " + view.catalog().supported());
    }

    @Override
    public Stream<Fault> faults(HostFacts host) {
        return skew(host).map(problem -> Fault.of("clock", problem)).stream();
    }

    /** Certificates and leases depend on the clock. */
    private static Optional<Problem> skew(HostFacts host) {
        var skew = host.machine().clockSkewMs();
        return Math.abs(skew) <= MAX_SKEW_MS
                ? Optional.empty()
                : Problem.of(
                        "the clock is " + Math.abs(skew) / 1000 + " s " + (skew > 0 ? "ahead" : "behind"),
                        "set the clock and enable NTP: timedatectl set-ntp true");
    }

    private Stream<Problem> modules(ClusterView view, HostView host) {
        return of(host).missingModules().stream()
                .map(module -> new Problem(
                        "the kernel " + host.facts().machine().kernel() + " has no module " + module.name()
                                + ", which a node needs",
                        module.remedy().isEmpty()
                                ? "reboot the host; the running kernel's modules are missing, which is typical after a kernel update"
                                : module.remedy()));
    }

    @Override
    public Stream<String> takeover(KubeOneCluster manifest, HostView host) {
        var facts = of(host);
        var lines = Stream.<String>builder();
        facts.proxy()
                .ifPresent(proxy -> lines.add(
                        "all services on the host use the proxy " + proxy.url() + "; cluster traffic will bypass it"));
        if (facts.selinuxEnforcing()) {
            lines.add("SELinux is enforcing; "
                    + (manifest.hostPolicy().selinux() == HostPolicy.Selinux.keep
                            ? "it is left unchanged"
                            : "it is set to permissive until a reset"));
        }
        facts.swap()
                .forEach(swap -> lines.add("swap on " + swap.device() + " is disabled until a reset"
                        + (swap.services().isEmpty() ? "" : ", along with " + swap.services())));
        for (var sysctl : facts.sysctls()) {
            var pair = sysctl.assignment().split("=", 2);
            var wanted = HostFiles.settings(host).get(pair[0]);
            if (wanted != null && !wanted.equals(pair[1]) && !HostFiles.isLimit(pair[0])) {
                lines.add(sysctl.file() + " sets " + pair[0] + " to " + pair[1] + ", but a node needs " + wanted + "; "
                        + HostFiles.SYSCTL + " overrides it");
            }
        }
        return lines.build();
    }
}
