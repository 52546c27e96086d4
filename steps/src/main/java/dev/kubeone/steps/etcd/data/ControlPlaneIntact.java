package dev.kubeone.steps.etcd.data;

import dev.kubeone.catalog.releases.KubernetesReleases;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostGuard;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.plan.Problem;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Checks that the hosts whose etcd data is replaced can start their control plane afterward. */
public final class ControlPlaneIntact extends HostGuard {

    private static final List<String> PODS =
            List.of("etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler");

    private final Predicate<HostView> replaced;

    public ControlPlaneIntact(Predicate<HostView> replaced) {
        this.replaced = replaced;
    }

    @Override
    protected Optional<Problem> check(ClusterView view, HostView host) {
        var cluster = host.facts().cluster();
        var missing = Stream.of(
                        PODS.stream()
                                .filter(pod -> !cluster.staticPods().contains(pod))
                                .map(pod -> "manifests/" + pod + ".yaml"),
                        cluster.adminConf() ? Stream.<String>of() : Stream.of("admin.conf"),
                        cluster.kubeletConf() ? Stream.<String>of() : Stream.of("kubelet.conf"))
                .flatMap(files -> files)
                .toList();
        if (!replaced.test(host)) {
            return Optional.empty();
        }
        // An old release gets neither kind of fix from a reconcile.
        var old = KubernetesReleases.bundled().isUpgradeOnly(view.version());
        if (!missing.isEmpty()) {
            return Problem.of(
                    "the control plane cannot start, because /etc/kubernetes lacks " + String.join(", ", missing),
                    "put the files back ("
                            + (old
                                    ? "/var/lib/kubeone/record/files has the manifests"
                                    : "kubeone-client reconcile --fix files")
                            + "), or run kubeadm reset on the host");
        }
        return cluster.expired() || host.facts().components().certificatesHoldSeconds() <= 0
                ? Problem.of(
                        "the control plane cannot start, because its certificates have expired",
                        "renew them first: kubeone-client "
                                + (old ? "certificates renew -m FILE" : "reconcile --fix certificates"))
                : Optional.empty();
    }
}
