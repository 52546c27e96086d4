package dev.kubeone.steps.operation.reset;

import dev.kubeone.model.plan.Blocker;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.backup.TakeBackup;
import dev.kubeone.steps.etcd.EtcdCheck;
import dev.kubeone.steps.operation.Phase;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.HostView;
import java.util.List;
import java.util.stream.Collectors;

/** What an operator must know before a reset. */
public final class ResetGuards {
    private ResetGuards() {}

    /** Warns about the cleanup that a reset skips if the cluster's API is unavailable. */
    public static final class ApiSilent implements Guard {
        @Override
        public List<String> warnings(ClusterView view) {
            return view.facts().api().reachable()
                            || view.servingHosts().stream().noneMatch(HostView::member)
                    ? List.of()
                    : List.of(
                            "the Kubernetes API is unavailable, so pods are not evicted, and Node objects and cloud volumes are left unchanged");
        }
    }

    /** Refuses to destroy a cluster whose volumes or load balancers should be deleted but cannot be listed. */
    public static final class CleanupNeedsApi implements Guard {

        @Override
        public List<Blocker> blockers(ClusterView view) {
            var kinds = RemoveProviderResources.requested(view);
            var api = view.facts().api();
            if (kinds.isEmpty() || api.reachable() || api.problem().isEmpty()) {
                return List.of();
            }
            return List.of(blocker(
                    "",
                    kinds.stream().map(RemoveProviderResources::plural).collect(Collectors.joining(" and "))
                            + " cannot be deleted because the Kubernetes API is unavailable (" + api.problem() + ")",
                    "restore the API, or reset with --remove-volumes=false --remove-lb-services=false and delete them at"
                            + " the provider"));
        }
    }

    /** Backs a cluster up before its reset, and warns if that is impossible. */
    static final class LastBackup implements Guard {

        static Phase backUp() {
            var backup = new TakeBackup();
            return Phase.of((view, outline) -> outline.stage("Back up the cluster")
                            .lane(PlannedStep.CLUSTER)
                            .add(backup.automatic(view, "the reset deletes its data, CAs and keys")
                                    .skippable()
                                    .planned()))
                    .when(LastBackup::possible);
        }

        @Override
        public List<String> warnings(ClusterView view) {
            return possible(view) || view.controlPlanes().stream().noneMatch(HostView::member)
                    ? List.of()
                    : List.of("no backup is taken first, because no control plane serves the cluster's data");
        }

        /** The etcd of a control plane whose kubeadm did not finish may be empty. */
        private static boolean possible(ClusterView view) {
            return view.controlPlanes().stream()
                    .filter(host ->
                            host.facts().reachable() && host.facts().cluster().complete())
                    .anyMatch(host -> host.facts().cluster().apiHealthy()
                            || EtcdCheck.ETCD.of(host).status().isPresent());
        }
    }
}
