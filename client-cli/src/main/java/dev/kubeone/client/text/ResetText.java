package dev.kubeone.client.text;

import dev.kubeone.client.console.Colors;
import dev.kubeone.model.plan.Plan;
import java.util.List;

/** The section of a reset plan that lists what is deleted and what is kept. */
final class ResetText {
    private ResetText() {}

    static List<String> lines(Plan plan, Colors ink) {
        return List.of(
                "",
                ink.bad("This destroys " + plan.cluster() + ". The following will be permanently deleted:"),
                "  - all workloads on the hosts listed above",
                "  - all etcd data, and the cluster's certificates and keys",
                "  - pod volumes under /var/lib/kubelet; containers, images and their logs",
                removesBinaries(plan)
                        ? "  - the Kubernetes and containerd packages, their repositories and package holds"
                        : "The Kubernetes and containerd packages are kept. Use --remove-binaries to remove them.",
                "Not deleted: volumes, load balancers and machines at the cloud provider; data that pods wrote to other",
                "  host paths; etcd snapshots stored by the worker.");
    }

    private static boolean removesBinaries(Plan plan) {
        return plan.steps().anyMatch(step -> "remove".equals(step.inputs().get("BINARIES")));
    }
}
