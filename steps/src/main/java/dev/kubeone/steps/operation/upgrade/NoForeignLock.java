package dev.kubeone.steps.operation.upgrade;

import dev.kubeone.model.plan.Blocker;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import java.util.List;

/** Checks that no KubeOne upgrade is in progress. KubeOne labels the nodes that it is upgrading. */
public final class NoForeignLock implements Guard {
    static final String LABEL = "kubeone.io/upgrade-in-progress";

    @Override
    public List<Blocker> blockers(ClusterView view) {
        return view.facts().api().nodes().stream()
                .filter(node -> node.labels().containsKey(LABEL))
                .map(node -> blocker(
                        node.name(),
                        "a KubeOne upgrade of the node is in progress",
                        "wait for it to finish; if it was aborted, run: kubectl label node " + node.name() + " " + LABEL
                                + "-"))
                .toList();
    }
}
