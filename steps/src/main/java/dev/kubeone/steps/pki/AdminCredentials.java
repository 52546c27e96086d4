package dev.kubeone.steps.pki;

import dev.kubeone.model.plan.Blocker;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.HostView;
import java.util.List;

/** The API is asked with admin.conf of a control plane. People move it away where they mean to copy it. */
public final class AdminCredentials implements Guard {
    @Override
    public List<Blocker> blockers(ClusterView view) {
        return missing(view)
                ? List.of(blocker(
                        "",
                        "/etc/kubernetes/admin.conf is on no control plane any more, and the API cannot be asked without it",
                        "copy it back, or create it on the first control plane: kubeadm init phase kubeconfig admin"
                                + " --config /etc/kubernetes/kubeone/kubeadm.yaml"))
                : List.of();
    }

    /** Whether there are finished control planes, and none that has it. */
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
