package dev.kubeone.client.text;

import dev.kubeone.client.terminal.Colors;
import dev.kubeone.model.plan.Plan;
import java.util.ArrayList;
import java.util.List;

/** The section of a reset plan that lists what is deleted and what is kept. */
final class ResetText {
    private ResetText() {}

    static List<String> lines(Plan plan, Colors ink) {
        var lines = new ArrayList<>(List.of(
                "",
                ink.bad("This destroys " + plan.cluster() + ". The following will be permanently deleted:"),
                "  - all workloads on the hosts listed above",
                "  - all etcd data, and the cluster's certificates and keys",
                "  - pod volumes under /var/lib/kubelet; containers, images and their logs"));
        plan.steps()
                .filter(step -> step.name().equals("RemoveProviderResources"))
                .flatMap(step -> step.differences().stream())
                .forEach(resource -> lines.add("  - " + resource.path()));
        lines.add(
                removesBinaries(plan)
                        ? "  - the Kubernetes and containerd packages, their repositories and package holds"
                        : "The Kubernetes and containerd packages are kept. Use --remove-binaries to remove them.");
        lines.add(
                "Not deleted: volumes, load balancers and machines at the cloud provider that are not listed above (see");
        lines.add("  --remove-volumes and --remove-lb-services); data that pods wrote to other host paths; backups");
        lines.add("  stored by the worker.");
        return List.copyOf(lines);
    }

    private static boolean removesBinaries(Plan plan) {
        return plan.steps().anyMatch(step -> "remove".equals(step.inputs().get("BINARIES")));
    }
}
