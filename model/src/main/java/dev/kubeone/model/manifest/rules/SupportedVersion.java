package dev.kubeone.model.manifest.rules;

import dev.kubeone.catalog.releases.KubernetesReleases;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.schema.Findings;
import java.util.List;

/** Only stable versions of the releases in the catalog can be installed. */
final class SupportedVersion implements Rule {
    private static final String PATH = "versions.kubernetes";

    @Override
    public String sentence() {
        return "`versions.kubernetes` must be a stable version of a supported release ("
                + String.join(", ", KubernetesReleases.bundled().minors()) + ").";
    }

    @Override
    public List<String> fields() {
        return List.of("versions.kubernetes");
    }

    @Override
    public void check(KubeOneCluster cluster, Findings findings) {
        String version = cluster.versions().kubernetes();
        KubernetesReleases releases = KubernetesReleases.bundled();
        if (!version.isEmpty() && !releases.supports(version)) {
            findings.problem(PATH, "Kubernetes " + version + " is not supported", hint(version, releases.minors()));
        }
    }

    private static String hint(String version, List<String> supported) {
        String known = "Use a stable version of " + String.join(", ", supported);
        return isOlder(KubernetesVersion.minor(version), supported.get(0))
                ? known + ". If the cluster runs " + version + ", upgrade it to " + supported.get(0)
                        + " one minor release at a time with tools that support those releases, or install a new"
                        + " cluster and migrate the workloads"
                : known;
    }

    private static boolean isOlder(String minor, String oldest) {
        return KubernetesVersion.wellFormed(minor + ".0") && number(minor) < number(oldest);
    }

    // Encodes 1.14 as 1000014.
    private static long number(String minor) {
        String[] parts = minor.split("\\.", -1);
        return Long.parseLong(parts[0]) * 1_000_000 + Long.parseLong(parts[1]);
    }
}
