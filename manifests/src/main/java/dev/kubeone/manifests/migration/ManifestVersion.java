package dev.kubeone.manifests.migration;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** The versions of the manifest format, oldest first. */
public enum ManifestVersion {
    /** Before KubeOne 0.6, without apiVersion and kind. */
    UNVERSIONED(""),
    /** KubeOne 0.6 to 1.3. */
    V1ALPHA1("kubeone.io/v1alpha1"),
    /** KubeOne 1.0 to 1.8. */
    V1BETA1("kubeone.io/v1beta1"),
    /** KubeOne 1.4 and later. */
    V1BETA2("kubeone.k8c.io/v1beta2"),
    /** Published by KubeOne, but not yet accepted by any of its releases. */
    V1BETA3("kubeone.k8c.io/v1beta3");

    /** The version that the reader uses. Older versions are migrated to it. */
    public static final ManifestVersion CURRENT = V1BETA2;

    private final String apiVersion;

    ManifestVersion(String apiVersion) {
        this.apiVersion = apiVersion;
    }

    /** Returns the {@code apiVersion} value, or "" for the unversioned format. */
    public String apiVersion() {
        return apiVersion;
    }

    /** Returns the name used in messages. */
    public String title() {
        return this == UNVERSIONED ? "the format before KubeOne 0.6" : apiVersion;
    }

    public static Optional<ManifestVersion> of(String apiVersion) {
        return Arrays.stream(values())
                .filter(version -> version != UNVERSIONED && version.apiVersion.equals(apiVersion))
                .findFirst();
    }

    /** Returns all {@code apiVersion} values. */
    public static List<String> names() {
        return Arrays.stream(values())
                .map(ManifestVersion::apiVersion)
                .filter(name -> !name.isEmpty())
                .toList();
    }

    boolean isBefore(ManifestVersion other) {
        return compareTo(other) < 0;
    }
}
