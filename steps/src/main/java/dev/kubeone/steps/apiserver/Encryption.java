package dev.kubeone.steps.apiserver;

import dev.kubeone.model.manifest.Features.EncryptionProviders;
import dev.kubeone.model.manifest.KubeOneCluster;
import java.util.Optional;

/** Encryption of Secrets in etcd, using a key generated once on the hosts or a user-supplied configuration. */
public final class Encryption {
    /** The path on control plane hosts. kubeadm already mounts this directory in the API server's pod. */
    public static final String PATH = "/etc/kubernetes/pki/kubeone/encryption.yaml";

    /** The API server flag that enables encryption. */
    public static final String FLAG = "encryption-provider-config";

    /** The observed state of a host whose Secrets still need to be rewritten. */
    public static final String SWITCHING = "switching";

    /**
     * The encryption inputs of a step.
     *
     * @param encryption "made" for a generated key or "given" for a user-supplied configuration; empty if disabled
     * @param encryptionReference reference to the user-supplied configuration
     */
    public record Inputs(Optional<String> encryption, Optional<String> encryptionReference) {
        public static final Inputs NONE = new Inputs(Optional.empty(), Optional.empty());
    }

    private Encryption() {}

    public static boolean wanted(KubeOneCluster manifest) {
        return manifest.features().encryptionProviders().enable();
    }

    /** Returns the inputs for a step that creates or configures a control plane node. */
    public static Inputs inputs(KubeOneCluster manifest) {
        if (!wanted(manifest)) {
            return Inputs.NONE;
        }
        EncryptionProviders providers = manifest.features().encryptionProviders();
        var reference = providers.customEncryptionConfiguration();
        return reference.isEmpty()
                ? new Inputs(Optional.of("made"), Optional.empty())
                : new Inputs(Optional.of("given"), Optional.of(reference));
    }
}
