package dev.kubeone.manifests.reading;

import dev.kubeone.model.manifest.KubeOneCluster;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The result of reading a manifest. */
public final class ReadResult {
    private final @Nullable KubeOneCluster marked;
    private final @Nullable KubeOneCluster manifest;
    private final List<ManifestProblem> problems;
    private final List<String> warnings;
    private final SecretLeaves secrets;

    /** @param marked the manifest with a placeholder for each inline secret, or null if there are problems */
    ReadResult(
            @Nullable KubeOneCluster marked,
            List<ManifestProblem> problems,
            List<String> warnings,
            SecretLeaves secrets) {
        this.marked = marked;
        this.manifest = marked == null ? null : secrets.replaced(marked, secret -> ManifestReader.UNSEALED);
        this.problems = List.copyOf(problems);
        this.warnings = List.copyOf(warnings);
        this.secrets = secrets;
    }

    static ReadResult refused(ManifestProblem... problems) {
        return new ReadResult(null, List.of(problems), List.of(), new SecretLeaves());
    }

    /** Returns a copy with different problems and warnings. */
    public ReadResult withDiagnostics(List<ManifestProblem> others, List<String> warned) {
        return new ReadResult(marked, others, warned, secrets);
    }

    /** Returns the manifest with defaults applied. Available only if it is {@linkplain #good valid}. */
    public KubeOneCluster manifest() {
        return Objects.requireNonNull(manifest, "the manifest is invalid");
    }

    /**
     * Returns the manifest with its secrets sealed.
     *
     * @param sealer converts an inline secret to a {@code sealed:…} reference
     */
    public KubeOneCluster sealed(UnaryOperator<String> sealer) {
        return secrets.replaced(Objects.requireNonNull(marked, "the manifest is invalid"), sealer);
    }

    /** Returns the number of inline secrets. */
    public int secrets() {
        return secrets.count();
    }

    /** Returns all problems in file order. */
    public List<ManifestProblem> problems() {
        return problems;
    }

    /** Returns the warnings, one line each. */
    public List<String> warnings() {
        return warnings;
    }

    /** Returns whether the manifest is valid. */
    public boolean good() {
        return problems.isEmpty();
    }

    @Override
    public String toString() {
        return "Reading[manifest=" + manifest + ", problems=" + problems + ", warnings=" + warnings + ", " + secrets
                + "]";
    }
}
