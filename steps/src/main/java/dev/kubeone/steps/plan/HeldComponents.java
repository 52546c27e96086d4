package dev.kubeone.steps.plan;

import dev.kubeone.model.plan.Subject;
import java.util.Map;
import java.util.Optional;

/** The built-in components that a run leaves at their installed versions, each with the reason. */
public record HeldComponents(Map<String, Problem> reasons) {
    public static Optional<Problem> of(ClusterView view, Subject subject) {
        return view.inspected(HeldComponents.class)
                .filter(any -> subject.kind() == Subject.Kind.COMPONENT)
                .map(held -> held.reasons().get(subject.name()));
    }
}
