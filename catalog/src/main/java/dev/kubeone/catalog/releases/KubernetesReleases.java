package dev.kubeone.catalog.releases;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.kubeone.catalog.resources.Resource;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The Kubernetes releases that can be installed.
 *
 * @param programs the versions of other software installed with Kubernetes
 * @param defaultMinor see {@link #defaultVersion}
 * @param machineSupport the releases that the bundled machine controllers support
 * @param etcdUpgradesFrom for each minor release of etcd, the oldest patch version from which upstream supports the next
 * @param kubeletClientBindingFrom see {@link #bindsKubeletClient}
 * @param releases oldest first
 * @param upgradeOnly older releases, from and through which a cluster can be upgraded; oldest first
 */
public record KubernetesReleases(
        Programs programs,
        String defaultMinor,
        MachineSupport machineSupport,
        List<String> etcdUpgradesFrom,
        List<String> kubeletClientBindingFrom,
        List<KubernetesRelease> releases,
        List<KubernetesRelease> upgradeOnly) {
    /** Where Kubernetes publishes its images. */
    public static final String REGISTRY = "registry.k8s.io";

    public KubernetesReleases {
        etcdUpgradesFrom = List.copyOf(etcdUpgradesFrom);
        kubeletClientBindingFrom = List.copyOf(kubeletClientBindingFrom);
        releases = List.copyOf(releases);
        upgradeOnly = List.copyOf(upgradeOnly);
    }

    /** Returns the releases known to this build. */
    public static KubernetesReleases bundled() {
        return Bundled.RELEASES;
    }

    /** Returns the minor release of a stable version, such as 1.34 for {@code 1.34.4}. A leading v is optional. */
    public Optional<KubernetesRelease> of(String version) {
        String plain = version.startsWith("v") ? version.substring(1) : version;
        return all().filter(release -> plain.startsWith(release.minor() + ".")
                        && plain.substring(release.minor().length() + 1).matches("[0-9]{1,9}"))
                .findFirst();
    }

    public boolean supports(String version) {
        return of(version).isPresent();
    }

    public boolean isUpgradeOnly(String version) {
        return of(version).filter(upgradeOnly::contains).isPresent();
    }

    /** The releases that a manifest may name, oldest first. */
    public Stream<KubernetesRelease> all() {
        return Stream.concat(upgradeOnly.stream(), releases.stream());
    }

    /** The version of new clusters and of examples: the newest that every bundled component supports. */
    public String defaultVersion() {
        return releases.get(minors().indexOf(defaultMinor)).newest();
    }

    /** Whether the bundled machine-controller and operating-system-manager support the release. */
    public boolean machinesSupport(KubernetesRelease release) {
        return releases.indexOf(release) <= minors().indexOf(machineSupport.newestMinor());
    }

    /** Whether this version's kubeadm grants the API server its access to kubelets with a binding instead of a group. */
    public boolean bindsKubeletClient(KubernetesVersion version) {
        return kubeletClientBindingFrom.stream()
                .map(first -> KubernetesVersion.parse(first).orElseThrow())
                .filter(first -> first.minor() <= version.minor())
                .max(Comparator.naturalOrder())
                .filter(first -> first.compareTo(version) <= 0)
                .isPresent();
    }

    /** {@code 1.33}, {@code 1.34}, … */
    public List<String> minors() {
        return releases.stream().map(KubernetesRelease::minor).toList();
    }

    /** The newest known patch version of a minor release of Kubernetes 1, or empty if the release is not known. */
    public Optional<String> newest(int minor) {
        return all().filter(release -> release.minor().equals("1." + minor))
                .map(KubernetesRelease::newest)
                .findFirst();
    }

    /**
     * Returns the pause image.
     *
     * @param registry a registry that overrides the Kubernetes registry, or ""
     * @throws IllegalArgumentException if the version is not supported
     */
    public String pauseImage(String version, String registry) {
        return (registry.isEmpty() ? REGISTRY : registry) + "/pause:"
                + known(version).imageTagsOf(version).pause();
    }

    /** Returns the pause image in the Kubernetes registry. */
    public String pauseImage(String version) {
        return pauseImage(version, "");
    }

    /**
     * apiVersion of the configuration that this version's kubeadm reads.
     *
     * @throws IllegalArgumentException if the version is not supported
     */
    public String kubeadmApi(String version) {
        return known(version).kubeadmApi();
    }

    private KubernetesRelease known(String version) {
        return of(version)
                .orElseThrow(() -> new IllegalArgumentException("Kubernetes " + version + " is not supported"));
    }

    /** Defers loading until first use. */
    private static final class Bundled {
        private static final YAMLMapper YAML = YAMLMapper.builder()
                .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                .enable(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
                .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
                .build();
        static final KubernetesReleases RELEASES = new Resource(KubernetesReleases.class, "/catalog/kubernetes.yaml")
                .read(text -> YAML.readValue(text, KubernetesReleases.class));
    }
}
