package dev.kubeone.steps.workloads;

import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import java.util.List;

/** Reports workloads that are unhealthy before a run. */
public final class WorkloadGuards {
    private WorkloadGuards() {}

    /**
     * Warns about unhealthy system components, such as DNS or an API service, which can fail even if the cluster matches
     * its manifest.
     */
    public static final class UnhealthyComponents implements Guard {
        @Override
        public List<String> warnings(ClusterView view) {
            return view.facts().api().symptoms().stream()
                    .map(symptom -> symptom.what() + " → " + symptom.next())
                    .toList();
        }
    }

    /** Warns about workloads that are already unavailable. The run's gates ignore them. */
    public static final class UnhealthyWorkloads implements Guard {
        private static final int NAMED = 5;

        @Override
        public List<String> warnings(ClusterView view) {
            var broken = view.facts().api().safety().unavailable();
            if (broken.isEmpty()) {
                return List.of();
            }
            var named = String.join(", ", broken.subList(0, Math.min(NAMED, broken.size())));
            var more = broken.size() > NAMED ? " and " + (broken.size() - NAMED) + " more" : "";
            return List.of("these workloads are already unavailable and will not be checked: " + named + more);
        }
    }
}
