package dev.kubeone.manifests.rules;

import dev.kubeone.catalog.releases.KubernetesRelease;
import dev.kubeone.catalog.releases.KubernetesReleases;
import dev.kubeone.manifests.schema.Diagnostics;
import dev.kubeone.model.fields.VersionText;
import dev.kubeone.model.manifest.DrainPolicy.Then;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.UpgradeGates;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Rules about the Kubernetes version and upgrades. */
final class VersionRules {
    private static final KubernetesReleases RELEASES = KubernetesReleases.bundled();
    private static final String OLDEST = RELEASES.upgradeOnly().get(0).minor();
    private static final String FLAG = "anonymous-auth";
    /** The values that Go parses as false. */
    private static final Set<String> FALSE = Set.of("0", "f", "F", "false", "FALSE", "False");

    static final List<Rule> ALL = List.of(
            new Rule(
                    "SupportedVersion",
                    "`versions.kubernetes` must be a stable version of a supported release ("
                            + String.join(", ", KubernetesReleases.bundled().minors())
                            + "). An existing cluster may run "
                            + OLDEST + " or later until it is upgraded.",
                    List.of("versions.kubernetes"),
                    VersionRules::supportedVersion),
            new Rule(
                    "ThroughSupportedReleases",
                    "`upgrade.through` must list stable versions of supported releases, at most one per release.",
                    List.of("upgrade.through"),
                    VersionRules::throughSupportedReleases),
            new Rule(
                    "ForceNeedsName",
                    "`drain.then: force` requires `drain.forcedBy`.",
                    List.of("drain.then", "drain.forcedBy"),
                    VersionRules::forceNeedsName),
            new Rule(
                    "DistinctGates",
                    "In `upgrade.gates`, HTTP check names must be unique, and Job names must be unique.",
                    List.of("upgrade.gates.http[].name", "upgrade.gates.jobs[].name"),
                    VersionRules::distinctGates),
            new Rule(
                    "ProbesOfApiServer",
                    "The API server flag `anonymous-auth` must not be false, because the kubelet's probes are "
                            + "anonymous.",
                    List.of("controlPlaneComponents.apiServer.flags"),
                    VersionRules::probesOfApiServer));

    private VersionRules() {}

    /** Only stable versions of the releases in the catalog can be installed. */
    private static void supportedVersion(KubeOneCluster cluster, Diagnostics diagnostics) {
        String version = cluster.versions().kubernetes();
        KubernetesReleases releases = KubernetesReleases.bundled();
        if (!version.isEmpty() && !releases.supports(version)) {
            diagnostics.problem(
                    "versions.kubernetes",
                    "Kubernetes " + version + " is not supported",
                    hint(version, releases.minors()));
        }
    }

    private static String hint(String version, List<String> supported) {
        String known = "Use a stable version of " + String.join(", ", supported);
        return isOlder(VersionText.minor(version), OLDEST)
                ? known + ". If the cluster runs " + version + ", upgrade it to " + OLDEST
                        + " one minor release at a time with tools that support those releases, or install a new"
                        + " cluster and migrate the workloads"
                : known;
    }

    private static boolean isOlder(String minor, String oldest) {
        return VersionText.wellFormed(minor + ".0") && number(minor) < number(oldest);
    }

    // Encodes 1.14 as 1000014.
    private static long number(String minor) {
        String[] parts = minor.split("\\.", -1);
        return Long.parseLong(parts[0]) * 1_000_000 + Long.parseLong(parts[1]);
    }

    /** Intermediate versions of an upgrade must be stable versions of known releases, at most one per release. */
    private static void throughSupportedReleases(KubeOneCluster cluster, Diagnostics diagnostics) {
        var seen = new HashSet<String>();
        var through = cluster.upgrade().through();
        for (var n = 0; n < through.size(); n++) {
            var path = "upgrade.through[" + n + "]";
            if (through.get(n).isEmpty()) {
                continue;
            }
            var release = RELEASES.of(through.get(n));
            if (release.isEmpty()) {
                diagnostics.problem(
                        path,
                        "is not a stable version of a supported release",
                        "Supported: "
                                + RELEASES.all().map(KubernetesRelease::minor).toList());
            } else if (!seen.add(release.get().minor())) {
                diagnostics.problem(
                        path, "is a second entry for " + release.get().minor(), "List only one version per release");
            }
        }
    }

    /** Deleting pods regardless of their PodDisruptionBudgets must be attributed to a person. */
    private static void forceNeedsName(KubeOneCluster cluster, Diagnostics diagnostics) {
        var drain = cluster.drain();
        if (drain.then() == Then.force && drain.forcedBy().isBlank() && !diagnostics.unread("drain.forcedBy")) {
            diagnostics.problem(
                    "drain.then", "requires forcedBy", "Set drain.forcedBy to the name of the responsible person");
        }
    }

    /** Plans, status and history identify a gate by its name. */
    private static void distinctGates(KubeOneCluster cluster, Diagnostics diagnostics) {
        var gates = cluster.upgrade().gates();
        distinctGates("http", gates.http().stream().map(UpgradeGates.Http::name).toList(), diagnostics);
        distinctGates("jobs", gates.jobs().stream().map(UpgradeGates.Job::name).toList(), diagnostics);
    }

    private static void distinctGates(String list, List<String> names, Diagnostics diagnostics) {
        var seen = new HashSet<String>();
        for (var n = 0; n < names.size(); n++) {
            if (!names.get(n).isEmpty() && !seen.add(names.get(n))) {
                diagnostics.problem(
                        "upgrade.gates." + list + "[" + n + "].name", "is already in use", "Choose another name");
            }
        }
    }

    /** The kubelet's probes carry no credentials. If the API server rejects them, the kubelet restarts it indefinitely. */
    private static void probesOfApiServer(KubeOneCluster cluster, Diagnostics diagnostics) {
        var flags = cluster.controlPlaneComponents().apiServer().flags();
        if (FALSE.contains(flags.getOrDefault(FLAG, ""))) {
            diagnostics.problem(
                    "controlPlaneComponents.apiServer.flags." + FLAG,
                    "must not be false, because the kubelet restarts an API server that rejects its anonymous probes",
                    "Remove the flag. To reject all other anonymous requests, set authentication-config to a file under"
                            + " /etc/kubernetes/pki with an AuthenticationConfiguration whose anonymous.conditions list"
                            + " /livez, /readyz and /healthz");
        }
    }
}
