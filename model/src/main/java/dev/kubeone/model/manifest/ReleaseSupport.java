package dev.kubeone.model.manifest;

import dev.kubeone.catalog.releases.KubernetesRelease;
import dev.kubeone.catalog.releases.KubernetesReleases;
import java.time.Clock;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Warns about a Kubernetes release that can be installed but is not supported upstream. The result depends on the date,
 * so the client reports it and it is not part of a plan's hash.
 */
public final class ReleaseSupport {
    private static final KubernetesReleases RELEASES = KubernetesReleases.bundled();

    private ReleaseSupport() {}

    /** @param manifest a valid manifest with its defaults */
    public static List<String> warnings(KubeOneCluster manifest, Clock clock) {
        var release = RELEASES.of(manifest.versions().kubernetes()).orElseThrow();
        var today = LocalDate.ofInstant(clock.instant(), ZoneOffset.UTC);
        return Stream.of(endOfSupport(release, today), tooNewForMachines(RELEASES, release, manifest))
                .flatMap(Optional::stream)
                .toList();
    }

    private static Optional<String> endOfSupport(KubernetesRelease release, LocalDate today) {
        return release.supportedOn(today)
                ? Optional.empty()
                : Optional.of("Kubernetes " + release.minor() + " reached its end of support on "
                        + release.supportedUntil() + " and no longer receives security patches. " + advice(today));
    }

    private static String advice(LocalDate today) {
        var preferred = RELEASES.of(RELEASES.defaultVersion()).stream();
        return Stream.concat(preferred, RELEASES.releases().stream())
                .filter(release -> release.supportedOn(today))
                .findFirst()
                .map(release -> "Set versions.kubernetes to a supported version, such as " + release.newest() + ".")
                .orElse("Update KubeOne. All Kubernetes releases in this version have reached their end of support.");
    }

    static Optional<String> tooNewForMachines(
            KubernetesReleases releases, KubernetesRelease release, KubeOneCluster manifest) {
        if (releases.machinesSupport(release)
                || !Boolean.TRUE.equals(manifest.machineController().deploy())) {
            return Optional.empty();
        }
        var support = releases.machineSupport();
        var controllers = Boolean.TRUE.equals(manifest.operatingSystemManager().deploy())
                ? " and operating-system-manager " + support.operatingSystemManager() + " support"
                : " supports";
        return Optional.of("machine-controller " + support.machineController() + controllers + " Kubernetes up to "
                + support.newestMinor() + ", not " + release.minor() + ". Use " + releases.defaultVersion()
                + ", or set machineController.deploy to false if the cluster needs no dynamicWorkers.");
    }
}
