package dev.kubeone.manifests.loading;

import dev.kubeone.manifests.reading.ManifestProblem;
import java.util.List;
import java.util.stream.Collectors;

/** Thrown for an invalid manifest. The message has one line for each problem and each warning. */
public final class ManifestRefusedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Combines the refusals of several files. */
    public ManifestRefusedException(List<ManifestRefusedException> refusals) {
        super(refusals.stream().map(Throwable::getMessage).collect(Collectors.joining("\n")));
    }

    public ManifestRefusedException(String file, List<ManifestProblem> problems, List<String> warnings) {
        super(problems.stream().map(ManifestProblem::text).collect(Collectors.joining("\n"))
                + "\n"
                + warnings.stream().map(warning -> "warning: " + warning + "\n").collect(Collectors.joining())
                + file
                + " has "
                + problems.size()
                + (problems.size() == 1 ? " problem" : " problems")
                + "; nothing was started");
    }
}
