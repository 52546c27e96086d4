package dev.kubeone.steps.pki;

import dev.kubeone.model.plan.Blocker;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.HostView;
import java.util.List;

/**
 * Checks that a control plane has admin.conf, which is used to access the API. Users sometimes move the file instead of
 * copying it.
 */
public final class AdminCredentials implements Guard {
    @Override
    public List<Blocker> blockers(ClusterView view) {
        return missing(view)
                ? List.of(blocker(
                        "",
                        "/etc/kubernetes/admin.conf is missing on all control planes and is required to access the API",
                        "restore it, or create it on the first control plane: kubeadm init phase kubeconfig admin"
                                + " --config /etc/kubernetes/kubeone/kubeadm.yaml"))
                : List.of();
    }

    /** Whether there are fully installed control planes and none of them has admin.conf. */
    public static boolean missing(ClusterView view) {
        var servers = view.controlPlanes().stream()
                .filter(host -> host.facts().cluster().complete()
                        && host.facts().cluster().staticPods().contains("kube-apiserver"))
                .toList();
        return !servers.isEmpty() && servers.stream().noneMatch(AdminCredentials::has);
    }

    private static boolean has(HostView host) {
        return host.facts().cluster().adminConf();
    }
}
