package dev.kubeone.steps.addons.objects;

import dev.kubeone.catalog.objects.Manifests;
import dev.kubeone.hosts.Secret;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.FileBundle;
import dev.kubeone.steps.secrets.ResolvedReferences;
import dev.kubeone.steps.secrets.Secrets;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The objects of one plan, rendered with the values of their parameters, which can decide which objects exist. The
 * objects may contain secrets, so a plan contains only their names and keyed digests. Not thread-safe.
 */
public final class ResolvedObjects {
    private final Components components;
    private final KubeOneCluster manifest;
    private final FileBundle files;
    private final ResolvedReferences references;

    /** Present if templates have parameters to resolve. */
    private final Optional<Secrets> secrets;

    private @Nullable List<ObjectSet> resolved;
    private @Nullable List<ObjectSet> withPlaceholders;

    public ResolvedObjects(
            Components components, KubeOneCluster manifest, FileBundle files, ResolvedReferences references) {
        this.components = components;
        this.manifest = manifest;
        this.files = files;
        this.references = references;
        this.secrets = references
                .secrets()
                .filter(any ->
                        !AddonParameters.references(manifest.addons(), files).isEmpty());
    }

    /** @throws OperatorException of kind MANIFEST for the first file that cannot be rendered or parsed */
    public List<ObjectSet> sets() {
        if (resolved == null) {
            resolved = explained(() -> secrets.map(values -> render(components, manifest, files, values))
                    .orElseGet(() -> components.of(manifest, files)));
        }
        return resolved;
    }

    /** Renders the objects as in a plan: with their parameters, but without the cluster CA and provider credentials. */
    public static List<ObjectSet> render(
            Components components, KubeOneCluster manifest, FileBundle files, Secrets secrets) {
        return components.opened(manifest, files, new Components.Given(secrets, () -> "", false));
    }

    /** The digest to record for some of the sets. It is keyed if a resolved value affects them. */
    public String digest(List<ObjectSet> sets) {
        var plain = plainDigest(sets);
        return secrets.isEmpty() || placeholderDigest(sets).equals(Optional.of(plain))
                ? plain
                : secrets.get().code(new Secret(plain));
    }

    /** Whether a recorded digest is that of these sets. Older versions recorded the digest with placeholders. */
    public boolean isRecordedAs(String recorded, List<ObjectSet> sets) {
        return recorded.equals(digest(sets))
                || (secrets.isPresent() && placeholderDigest(sets).equals(Optional.of(recorded)));
    }

    /** The keyed digest with which a step detects that a value changed after planning. Empty if there are no values. */
    public Optional<String> code(List<ObjectSet> sets) {
        return secrets.map(values -> values.code(new Secret(plainDigest(sets))));
    }

    /** Whether the sets are those for which {@link #code} returned {@code code}. */
    public static boolean isCode(String code, List<ObjectSet> sets, Secrets secrets) {
        return secrets.isCode(code, new Secret(plainDigest(sets)));
    }

    public static String plainDigest(List<ObjectSet> sets) {
        return Manifests.digest(
                sets.stream().flatMap(set -> set.objects().stream()).toList());
    }

    private Optional<String> placeholderDigest(List<ObjectSet> sets) {
        if (withPlaceholders == null) {
            withPlaceholders = placeholders();
        }
        var names = sets.stream().map(ObjectSet::name).toList();
        var same = withPlaceholders.stream()
                .filter(set -> names.contains(set.name()))
                .toList();
        return same.size() == sets.size() ? Optional.of(plainDigest(same)) : Optional.empty();
    }

    /** Returns no sets if a template rejects its placeholders, for example because it expects a number. */
    private List<ObjectSet> placeholders() {
        try {
            return components.of(manifest, files);
        } catch (OperatorException e) {
            if (e.failure().kind() == FailureKind.MANIFEST) {
                return List.of();
            }
            throw e;
        }
    }

    /** If a reference is unresolved, it is reported instead of the error that its placeholder causes. */
    private List<ObjectSet> explained(Supplier<List<ObjectSet>> rendering) {
        try {
            return rendering.get();
        } catch (OperatorException e) {
            throw references.unresolved().stream()
                    .findFirst()
                    .map(first -> new OperatorException(first.failure(), e))
                    .orElseGet(() -> references.redacted(e));
        }
    }
}
