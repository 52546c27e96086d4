package dev.kubeone.manifests.comparing;

/**
 * A field that differs between two manifests.
 *
 * @param path the field path, with list items identified by name: {@code controlPlane.hosts[192.0.2.1].taints}
 * @param before the old value on one line, or "(nothing)"
 * @param after the new value
 * @param meaning a sentence that describes the impact on the cluster
 */
public record ManifestDifference(Effect effect, String path, String before, String after, String meaning) {}
