package dev.kubeone.model.manifest.reading;

import dev.kubeone.model.manifest.KubeOneCluster;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** What came out of reading a manifest. */
public final class ReadResult {
    private final @Nullable KubeOneCluster marked;
    private final @Nullable KubeOneCluster manifest;
    private final List<Problem> problems;
    private final List<String> warnings;
    private final SecretLeaves secrets;

    /** @param marked the manifest with a mark for each secret that stands in it, or null if there are problems */
    ReadResult(@Nullable KubeOneCluster marked, List<Problem> problems, List<String> warnings, SecretLeaves secrets) {
        this.marked = marked;
        this.manifest = marked == null ? null : secrets.replaced(marked, secret -> ManifestReader.UNSEALED);
        this.problems = List.copyOf(problems);
        this.warnings = List.copyOf(warnings);
        this.secrets = secrets;
    }

    static ReadResult refused(Problem... problems) {
        return new ReadResult(null, List.of(problems), List.of(), new SecretLeaves());
    }

    /** The same with other things to tell. */
    ReadResult telling(List<Problem> others, List<String> warned) {
        return new ReadResult(marked, others, warned, secrets);
    }

    /** The manifest with its defaults; only a {@linkplain #good good} one is there. */
    public KubeOneCluster manifest() {
        return Objects.requireNonNull(manifest, "a manifest with problems is none");
    }

    /**
     * The manifest with its secrets sealed.
     *
     * @param sealer makes a {@code sealed:…} reference of each secret that stands in the manifest itself
     */
    public KubeOneCluster sealed(UnaryOperator<String> sealer) {
        return secrets.replaced(Objects.requireNonNull(marked, "a manifest with problems is none"), sealer);
    }

    /** How many secrets stand in the manifest itself. */
    public int secrets() {
        return secrets.count();
    }

    /** Everything that is wrong, in the order of the file. */
    public List<Problem> problems() {
        return problems;
    }

    /** What the operator should know although the manifest is good, one line each. */
    public List<String> warnings() {
        return warnings;
    }

    /** Whether there is a manifest. */
    public boolean good() {
        return problems.isEmpty();
    }

    @Override
    public String toString() {
        return "Reading[manifest=" + manifest + ", problems=" + problems + ", warnings=" + warnings + ", " + secrets
                + "]";
    }
}
