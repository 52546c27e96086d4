package dev.kubeone.steps.pki;

import dev.kubeone.manifests.files.NamedFile;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.NamedFiles;

/**
 * The additional CA certificates that hosts and pods trust, from a file next to the manifest or else from the manifest
 * itself.
 *
 * @param content the PEM text or a reference to it in a step's inputs; "" for none
 * @param digest the SHA-256 of the text in hex; "" for none
 */
public record TrustedCertificates(String content, String digest) {
    /** The path of the bundle on every host. */
    public static final String PATH = "/etc/kubeone/ca-bundle.pem";

    public static TrustedCertificates of(KubeOneCluster manifest, NamedFiles files) {
        var field = manifest.certificateAuthority().file().isEmpty() ? NamedFile.BUNDLE : NamedFile.CERTIFICATES;
        if (!files.digestOf(field).isEmpty()) {
            return new TrustedCertificates(files.reference(field), files.digestOf(field));
        }
        // Clients of older versions do not send the file.
        var text = manifest.certificateAuthority().bundle();
        return new TrustedCertificates(text, text.isEmpty() ? "" : NamedFiles.digest(text));
    }

    /** Whether the manifest specifies any. */
    public static boolean wanted(KubeOneCluster manifest) {
        var authority = manifest.certificateAuthority();
        return !authority.file().isEmpty() || !authority.bundle().isEmpty();
    }

    public boolean none() {
        return digest.isEmpty();
    }
}
