package dev.kubeone.manifests.reading;

import java.util.Map;

/** Adds a hint about Terraform if a field that Terraform usually provides is missing and no output was passed. */
final class TerraformHints {
    private static final Map<String, String> ADVICE = Map.of(
            "name", "Set it, or pass the Terraform output with -t",
            "apiEndpoint", "Set it, or pass the Terraform output with -t",
            "controlPlane", "List the hosts under controlPlane.hosts, or pass the Terraform output with -t");

    private TerraformHints() {}

    /** Returns the problem, with the hint added if it applies. */
    static ManifestProblem advised(ManifestProblem problem) {
        String advice = ADVICE.get(problem.path());
        return advice == null || !problem.message().equals("is missing")
                ? problem
                : new ManifestProblem(
                        problem.file(), problem.line(), problem.column(), problem.path(), problem.message(), advice);
    }
}
