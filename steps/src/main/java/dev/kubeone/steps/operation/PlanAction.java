package dev.kubeone.steps.operation;

import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.RunKind;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Summarizes the steps of a run that applies the manifest: "upgrade to Kubernetes 1.34.3, add 1 host". Step names are stable. */
final class PlanAction {
    private PlanAction() {}

    static String of(RunKind kind, String version, List<PlannedStep> steps) {
        var rejoined = hosts(steps, "ResetNode");
        var added = hosts(steps, "JoinControlPlane", "JoinWorker");
        var repaired = added.stream().filter(rejoined::contains).count();
        if (!hosts(steps, "KubeadmInit").isEmpty()) {
            return "install Kubernetes " + version;
        }
        var parts = Stream.of(
                        hosts(steps, "RecordOwnership").isEmpty() ? "" : "adopt the cluster",
                        counted("repair", repaired),
                        hosts(steps, "RecordEndpoint").isEmpty() ? "" : "change the API endpoint",
                        kind == RunKind.UPGRADE ? "upgrade to Kubernetes " + version : "",
                        counted("patch", hosts(steps, "RebootHost").size()),
                        counted("add", added.size() - repaired),
                        counted("remove", hosts(steps, "ResetHost").size()))
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(", "));
        return parts.isEmpty()
                ? (kind == RunKind.RECONCILE ? "reconcile with the manifest" : "apply the manifest")
                : parts;
    }

    private static Set<String> hosts(List<PlannedStep> steps, String... names) {
        return steps.stream()
                .filter(step -> List.of(names).contains(step.name()))
                .map(PlannedStep::host)
                .collect(Collectors.toSet());
    }

    private static String counted(String verb, long hosts) {
        return hosts == 0 ? "" : verb + " " + hosts + (hosts == 1 ? " host" : " hosts");
    }
}
