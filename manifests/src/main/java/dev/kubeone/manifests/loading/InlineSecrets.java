package dev.kubeone.manifests.loading;

import dev.kubeone.model.manifest.KubeOneCluster;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Secrets written directly in a manifest. They are kept in memory until sealed and are never printed.
 *
 * @param manifest builds the manifest by applying a sealing function to each secret
 */
record InlineSecrets(int count, Function<UnaryOperator<String>, KubeOneCluster> manifest) {
    static final InlineSecrets NONE = new InlineSecrets(0, sealer -> {
        throw new IllegalStateException("there is no secret to seal");
    });

    boolean none() {
        return count == 0;
    }

    KubeOneCluster sealed(UnaryOperator<String> sealer) {
        return manifest.apply(sealer);
    }

    @Override
    public String toString() {
        return count + " secrets";
    }
}
