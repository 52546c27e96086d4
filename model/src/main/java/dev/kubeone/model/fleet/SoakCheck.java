package dev.kubeone.model.fleet;

import dev.kubeone.model.health.Condition;
import dev.kubeone.model.health.Health;
import dev.kubeone.model.manifest.KubeOneCluster;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The health of a cluster and its workloads.
 *
 * @param unavailable the Deployments and StatefulSets that lack replicas, including the ignored ones
 */
public record SoakCheck(Condition condition, List<String> unavailable) {
    public SoakCheck {
        unavailable = List.copyOf(unavailable);
    }

    /**
     * @param ignored the workloads that were unavailable before the run
     * @param known if not null, the check waits for a different health
     * @param workloadsOnly whether to leave out the hosts and the system components
     */
    public record Request(
            KubeOneCluster manifest,
            List<String> ignored,
            @Nullable Health known,
            boolean workloadsOnly) {
        public Request {
            ignored = List.copyOf(ignored);
        }
    }
}
