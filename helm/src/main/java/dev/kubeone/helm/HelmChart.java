package dev.kubeone.helm;

/** A chart for Helm to install. It has no credentials, because Helm would write them to disk. */
public sealed interface HelmChart {
    /** A packaged chart. */
    final class Archive implements HelmChart {
        private final byte[] content;

        public Archive(byte[] content) {
            this.content = content.clone();
        }

        public byte[] content() {
            return content.clone();
        }
    }

    /**
     * A chart that Helm pulls with the logins of {@code helm registry login} and {@code docker login}.
     *
     * @param reference an {@code oci://} URL
     * @param version a version or range, or "" for the latest
     * @param insecure whether to skip TLS verification
     */
    record InRegistry(String reference, String version, boolean insecure) implements HelmChart {}
}
