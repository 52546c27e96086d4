package dev.kubeone.steps.workloads;

import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import java.util.List;

/**
 * Warns about unhealthy system components, such as DNS or an API service, which can fail even if the cluster matches
 * its manifest.
 */
public final class UnhealthyComponents implements Guard {
    @Override
    public List<String> warnings(ClusterView view) {
        return view.facts().api().symptoms().stream()
                .map(symptom -> symptom.what() + " → " + symptom.next())
                .toList();
    }
}
