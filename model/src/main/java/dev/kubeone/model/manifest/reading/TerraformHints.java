package dev.kubeone.model.manifest.reading;

import java.util.Map;

/** What manifests usually leave to Terraform: where no output is given, its absence is told with that in mind. */
final class TerraformHints {
    private static final Map<String, String> ADVICE = Map.of(
            "name", "Write it, or give Terraform's output with -t",
            "apiEndpoint", "Write it, or give Terraform's output with -t",
            "controlPlane", "Write the hosts as controlPlane.hosts, or give Terraform's output with -t");

    private TerraformHints() {}

    /** The same problem; with this advice if it is one of those. */
    static Problem advised(Problem problem) {
        String advice = ADVICE.get(problem.path());
        return advice == null || !problem.message().equals("is missing")
                ? problem
                : new Problem(
                        problem.file(), problem.line(), problem.column(), problem.path(), problem.message(), advice);
    }
}
