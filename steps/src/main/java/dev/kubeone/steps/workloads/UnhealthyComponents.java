package dev.kubeone.steps.workloads;

import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import java.util.List;

/** A cluster can be as its manifest wants it while its DNS does not run or an API is dead: that is said, and stops nothing. */
public final class UnhealthyComponents implements Guard {
    @Override
    public List<String> warnings(ClusterView view) {
        return view.facts().api().symptoms().stream()
                .map(symptom -> symptom.what() + " → " + symptom.next())
                .toList();
    }
}
