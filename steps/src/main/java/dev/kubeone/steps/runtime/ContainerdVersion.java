package dev.kubeone.steps.runtime;

import static dev.kubeone.steps.packages.PackagesCheck.PACKAGES;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import dev.kubeone.catalog.os.OsFamily;
import dev.kubeone.catalog.releases.KubernetesReleases;
import dev.kubeone.model.facts.HostFacts;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.step.ImageVersions;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Decides which containerd a host runs. A release line is a major and a minor version, such as "2.3". */
public final class ContainerdVersion {
    private static final Pattern LINE = Pattern.compile("^\\d+\\.\\d+");

    private ContainerdVersion() {}

    /**
     * Returns the manifest's version. Without one, a node keeps its line, another host gets the line that most nodes run,
     * and a new cluster gets the catalog's.
     */
    public static String wanted(ClusterView view, HostView host) {
        if (host.family().packages().isEmpty()) {
            return host.facts().software().containerd();
        }
        var version = view.manifest().packageSources().containerd().version();
        return version.isEmpty()
                ? lineOfNode(view, host.facts()).or(() -> commonLine(view)).orElseGet(ContainerdVersion::ofNewClusters)
                : version;
    }

    /** Returns the line to which the host changes, unless the manifest has chosen the version. */
    public static Optional<String> nextLine(ClusterView view, HostView host) {
        return Optional.of(wanted(view, host))
                .filter(line ->
                        view.manifest().packageSources().containerd().version().isEmpty()
                                && !satisfies(host.facts().software().containerd(), line));
    }

    /** Whether the host's containerd is replaced by one of another line. */
    static boolean changesLine(ClusterView view, HostView host) {
        var running = line(host.facts().software().containerd());
        return running.isPresent() && !running.equals(line(wanted(view, host)));
    }

    /** Returns the line that new clusters get. */
    public static String ofNewClusters() {
        return KubernetesReleases.bundled().programs().containerd();
    }

    /** Returns the line within which a patch may update the host; empty if it is pinned, or is to change its line. */
    public static Optional<String> lineToPatch(ClusterView view, HostView host) {
        var wanted = wanted(view, host);
        return line(host.facts().software().containerd()).filter(line -> (line + ".").startsWith(wanted + "."));
    }

    /** Whether the binary's version is the wanted one. The binary does not report the revision of its package. */
    public static boolean satisfies(String installed, String wanted) {
        return installed.matches(Pattern.quote(wanted.replaceFirst("-.*", "")) + "(\\D.*)?");
    }

    /** Whether the first version belongs to a later line than the second. */
    public static boolean hasNewerLine(String version, String other) {
        return ImageVersions.isNewer(":" + line(version).orElse(""), ":" + other);
    }

    public static Optional<String> line(String version) {
        return LINE.matcher(version).results().findFirst().map(found -> found.group());
    }

    /** The vendor's repository may lack the line of a containerd that has another origin. */
    private static Optional<String> lineOfNode(ClusterView view, HostFacts host) {
        var packaged = view.catalog()
                .familyOf(host.os().id())
                .flatMap(OsFamily::packages)
                .isPresent();
        return packaged
                        && host.cluster().kubeletConf()
                        && PACKAGES.of(host).conflicts().isEmpty()
                        && PACKAGES.of(host).unpackagedRuntime().stream()
                                .noneMatch(path -> path.endsWith("/containerd"))
                ? line(host.software().containerd()).filter(line -> !isOutdated(line, host))
                : Optional.empty();
    }

    /** A node leaves containerd 1.x together with a Kubernetes release that can only be upgraded. */
    private static boolean isOutdated(String line, HostFacts host) {
        return line.startsWith("1.")
                && KubernetesReleases.bundled().isUpgradeOnly(host.software().kubelet());
    }

    /** Includes the hosts that the view omits. */
    private static Optional<String> commonLine(ClusterView view) {
        return view.facts().hosts().stream()
                .flatMap(host -> lineOfNode(view, host).stream())
                .collect(groupingBy(line -> line, TreeMap::new, counting()))
                .entrySet()
                .stream()
                .max(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey);
    }
}
