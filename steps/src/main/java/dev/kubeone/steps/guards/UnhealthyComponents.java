package dev.kubeone.steps.guards;

import dev.kubeone.model.plan.Blocker;
import dev.kubeone.steps.planning.ClusterView;
import java.util.List;

/** A cluster can be as its manifest wants it while its DNS does not run or an API is dead: that is said, and stops nothing. */
public final class UnhealthyComponents implements Guard {
    @Override
    public String name() {
        return "UnhealthyComponents";
    }

    @Override
    public List<Blocker> blockers(ClusterView view) {
        return List.of();
    }

    @Override
    public List<String> warnings(ClusterView view) {
        return view.facts().api().symptoms().stream()
                .map(symptom -> symptom.what() + " → " + symptom.next())
                .toList();
    }
}
