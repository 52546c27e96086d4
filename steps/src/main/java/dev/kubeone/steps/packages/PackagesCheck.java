package dev.kubeone.steps.packages;

import dev.kubeone.model.manifest.HostPolicy;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.PackageSources;
import dev.kubeone.steps.check.HostCheck;
import dev.kubeone.steps.check.Scope;
import dev.kubeone.steps.plan.BareHostGuard;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.HostGuard;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.plan.Problem;
import dev.kubeone.steps.scripts.Script;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Host state that affects package installation. Most facts come from the OS family's {@code observe.sh}. */
public final class PackagesCheck extends HostCheck<PackagesCheck.Facts> {
    public static final PackagesCheck PACKAGES = new PackagesCheck();

    private static final Set<String> MANAGED = Set.of("containerd.io", "kubelet", "kubeadm", "kubectl");

    /**
     * @param sources pre-existing entries for the repositories that kubeone needs
     * @param conflicts packages that installing containerd removes, and the paths of a running containerd from an archive
     * @param shadowing binaries and units that take precedence over the packaged ones
     * @param unpackagedRuntime on a node, the files of a containerd or runc that is used instead of a package
     * @param unpackagedKubernetes the same for the kubelet and kubeadm
     * @param retiredSources files that list only Kubernetes repositories that are gone or unmaintained
     */
    public record Facts(
            List<Source> sources,
            Optional<String> sourcesError,
            List<String> conflicts,
            List<String> shadowing,
            List<Pin> pins,
            Optional<String> unmetDependency,
            List<String> unpackagedRuntime,
            List<String> unpackagedKubernetes,
            List<String> retiredSources) {}

    /** @param entry "URL suite" */
    public record Source(String file, String entry) {}

    /** A preference that forbids packages which a node needs. */
    public record Pin(String packages, String file) {}

    private PackagesCheck() {
        super("packages", "packages", Facts.class, 60);
        guard(
                Scope.INSTALL,
                HostGuard.of("SourcesReachable", this::unreachable),
                HostGuard.of("PackageSourcesReadable", this::unreadable),
                packagedKubernetes());
        guard(
                Scope.JOIN,
                new BareHostGuard("PackagesPinned", this::pins),
                new BareHostGuard("DependenciesMet", this::unmet));
    }

    @Override
    public Script collector() {
        return super.collector().knowing("observe").with("kubelet/record.sh");
    }

    /** The files that are moved aside until a reset because they would hide packaged ones. */
    public List<String> movedAside(KubeOneCluster manifest, HostView host) {
        // Without packages, kubeone installs its own binaries into the same directories.
        var packages = host.method(manifest.packageSources()) == PackageSources.Method.packages;
        return Stream.concat(
                        of(host).shadowing().stream().filter(path -> packages || path.contains("containerd")),
                        of(host).conflicts().stream().filter(path -> path.startsWith("/")))
                .filter(path -> host.facts().cluster().owner().isEmpty())
                .toList();
    }

    private Optional<Problem> unreachable(ClusterView view, HostView host) {
        var missing = host.facts().unreachableSources();
        if (!missing.isEmpty() && missing.stream().allMatch(source -> source.contains("(connected, "))) {
            return Problem.of(
                    "could not check " + String.join(", ", missing),
                    "check the load of the host and of the source or proxy, then try again");
        }
        if (missing.stream().anyMatch(source -> source.endsWith("(proxy authentication required)"))) {
            return Problem.of(
                    "the host cannot reach " + String.join(", ", missing),
                    view.manifest().proxy().password().isEmpty()
                            ? "set username and password under proxy in the manifest"
                            : "correct the values of proxy.username and proxy.password");
        }
        return missing.isEmpty()
                ? Optional.empty()
                : Problem.of(
                        "the host cannot reach " + String.join(", ", missing),
                        missing.stream().anyMatch(source -> source.contains("certificate"))
                                ? "check the host's clock and its ca-certificates package; if a proxy or mirror uses a private CA, set certificateAuthority.file"
                                : "check versions.kubernetes, DNS and the firewall; set proxy in the manifest, or configure mirrors in packageSources and containerRuntime");
    }

    private Optional<Problem> unreadable(ClusterView view, HostView host) {
        return of(host).sourcesError()
                .map(error -> new Problem(
                        "apt cannot read its package sources: " + error,
                        "fix or remove that entry, then verify with apt-get update on the host"));
    }

    /** For a run that may install Kubernetes packages, which such binaries would hide. */
    public Guard packagedKubernetes() {
        return HostGuard.of("UnpackagedKubernetes", (view, host) -> {
            var paths = of(host).unpackagedKubernetes();
            return paths.isEmpty()
                            || !host.supported()
                            || host.method(view.manifest().packageSources()) != PackageSources.Method.packages
                    ? Optional.empty()
                    : Problem.of(
                            "the node uses " + String.join(", ", paths) + " instead of the packaged binaries",
                            "on the host, install the packages kubelet and kubeadm at the node's version, remove those files"
                                    + " and any unit that names them, and restart the kubelet");
        });
    }

    private Stream<Problem> pins(ClusterView view, HostView host) {
        return of(host).pins().stream()
                .map(pin -> new Problem(
                        pin.file() + " prevents the package manager from installing " + pin.packages(),
                        "remove the pin or raise its priority"));
    }

    private Stream<Problem> unmet(ClusterView view, HostView host) {
        return of(host).unmetDependency().stream()
                .map(dependency -> new Problem(
                        "the package manager cannot install packages while dependencies are unmet: " + dependency,
                        "run apt-get --fix-broken install on the host, or remove that package"));
    }

    @Override
    public Stream<String> takeover(KubeOneCluster manifest, HostView host) {
        var lines = Stream.<String>builder();
        of(host).conflicts().stream()
                .filter(name -> !name.startsWith("/") && replaces(manifest))
                .forEach(name -> lines.add(name + " will be removed because the containerd package conflicts with it"));
        if (host.supported()) {
            movedAside(manifest, host)
                    .forEach(path -> lines.add(path + " shadows the packaged file; it is moved aside until a reset"));
        }
        var held = host.facts().software().held().stream()
                .filter(MANAGED::contains)
                .toList();
        // On a host with an owner, a previous run has set the holds.
        if (!held.isEmpty() && host.facts().cluster().owner().isEmpty()) {
            lines.add("held packages will be changed to the versions in the manifest and held again: "
                    + String.join(", ", held));
        }
        return lines.build();
    }

    /** Whether the manifest allows a run to replace another container runtime. */
    public static boolean replaces(KubeOneCluster manifest) {
        return manifest.hostPolicy().containerRuntimes() == HostPolicy.ContainerRuntimes.replace;
    }
}
