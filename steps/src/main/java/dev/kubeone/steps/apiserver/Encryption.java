package dev.kubeone.steps.apiserver;

import dev.kubeone.model.manifest.Features.EncryptionProviders;
import dev.kubeone.model.manifest.KubeOneCluster;
import java.util.Optional;

/** Encryption of secrets in etcd: with a key that is made once on the hosts, or as the operator's configuration says. */
public final class Encryption {
    /** Where control planes have it: kubeadm lets the API server's pod see that folder anyway. */
    static final String PATH = "/etc/kubernetes/pki/kubeone/encryption.yaml";

    /** Name of the flag that the API server has where secrets are encrypted. */
    public static final String FLAG = "encryption-provider-config";

    /** What an observer says of a host whose secrets are still to be rewritten. */
    public static final String SWITCHING = "switching";

    /**
     * What a step must know of it.
     *
     * @param encryption made on the hosts or given by the operator; empty where secrets are not encrypted
     * @param encryptionReference where the operator's configuration is
     */
    public record Inputs(Optional<String> encryption, Optional<String> encryptionReference) {
        public static final Inputs NONE = new Inputs(Optional.empty(), Optional.empty());
    }

    private Encryption() {}

    public static boolean wanted(KubeOneCluster manifest) {
        return manifest.features().encryptionProviders().enable();
    }

    /** Inputs of a step that makes or configures a control plane. */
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
