package dev.kubeone.manifests.loading;

import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.secret.AllowedReferences;
import dev.kubeone.model.secret.FreeValue;
import dev.kubeone.model.secret.ManifestValues;
import dev.kubeone.model.secret.ManifestValues.Found;
import dev.kubeone.model.secret.SecretRef;
import dev.kubeone.model.secret.WorkerSecrets;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Prepares the values of a manifest for the worker.
 *
 * @param variables the caller's environment in local mode, where the worker may have been started by another shell
 */
record OutgoingValues(Map<String, String> variables) {
    private static final String ENV = "env:";

    /** Marks the strings that a worker could mistake for references as text. */
    KubeOneCluster escaped(KubeOneCluster manifest) {
        return ManifestValues.replaced(
                manifest,
                found -> FreeValue.needsEscape(found.place(), found.key(), found.written())
                        ? FreeValue.TEXT + found.written()
                        : found.written());
    }

    boolean sealsAny(KubeOneCluster manifest) {
        return ManifestValues.of(manifest).stream()
                .anyMatch(found -> variable(found).isPresent());
    }

    /** Replaces each reference to one of the variables with its sealed value, which keeps the reference. */
    KubeOneCluster sealed(KubeOneCluster manifest, UnaryOperator<String> sealer) {
        return ManifestValues.replaced(
                manifest,
                found -> variable(found)
                        .map(value -> SecretRef.withOrigin(sealer.apply(value), found.written()))
                        .orElse(found.written()));
    }

    /** A variable that the local worker would refuse remains a reference, so that the plan reports it. */
    private Optional<String> variable(Found found) {
        var value = found.value();
        return Optional.of(value.text())
                .filter(text -> value.kind() != FreeValue.Kind.TEXT && text.startsWith(ENV))
                .map(text -> text.substring(ENV.length()))
                .filter(name ->
                        !WorkerSecrets.of(variables).includes(name) && allowed().allows(name))
                .map(variables::get);
    }

    private AllowedReferences allowed() {
        try {
            return AllowedReferences.of(variables);
        } catch (IllegalArgumentException invalid) {
            throw FailureKind.USAGE.error(
                    "read the allowed references",
                    "",
                    String.valueOf(invalid.getMessage()),
                    "correct the variable",
                    invalid);
        }
    }

    @Override
    public String toString() {
        return variables.size() + " variables";
    }
}
