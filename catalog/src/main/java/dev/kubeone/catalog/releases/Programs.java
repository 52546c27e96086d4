package dev.kubeone.catalog.releases;

/**
 * Default versions of software other than Kubernetes, used unless the manifest or the host determines them.
 *
 * @param containerd a version prefix, such as {@code 2.2}
 * @param cniPlugins such as {@code v1.9.1}; used on hosts that are installed from binaries
 */
public record Programs(String containerd, String cniPlugins) {}
