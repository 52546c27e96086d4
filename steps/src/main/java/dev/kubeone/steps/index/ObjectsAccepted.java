package dev.kubeone.steps.index;

import dev.kubeone.model.facts.RefusedObject;
import dev.kubeone.model.plan.Blocker;
import dev.kubeone.steps.addons.ApplyAddons;
import dev.kubeone.steps.helm.ApplyHelmRelease;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import java.util.List;
import java.util.stream.Stream;

/** Blocks a run that would stop at an object that the API server refuses, after it has changed others. */
public final class ObjectsAccepted implements Guard {
    @Override
    public List<Blocker> blockers(ClusterView view) {
        return refused(view)
                .filter(object -> isCertain(view, object))
                .map(object -> blocker("", why(object), next(object)))
                .toList();
    }

    @Override
    public List<String> warnings(ClusterView view) {
        return refused(view)
                .filter(object -> !isCertain(view, object))
                .map(object -> why(object) + "; the run stops there unless its upgrade or a Helm release changes that")
                .toList();
    }

    private static Stream<RefusedObject> refused(ClusterView view) {
        return view.facts().api().refused().stream();
    }

    /** A later Kubernetes release may know more fields, and a chart may bring another CRD or webhook. */
    private static boolean isCertain(ClusterView view, RefusedObject object) {
        var afterRelease = ApplyAddons.dependsOnRelease(view.manifest(), object.owner())
                && new ApplyHelmRelease().outdated(view, any -> true).findAny().isPresent();
        return object.immutable() || (view.version().equals(view.facts().api().version()) && !afterRelease);
    }

    private static String why(RefusedObject object) {
        return "the API server refuses " + (object.immutable() ? "to change " : "") + object.object() + " of "
                + object.owner() + ": " + object.reason();
    }

    private static String next(RefusedObject object) {
        if (!object.immutable()) {
            return "correct the object in its addon, or the manifest field that it is rendered from";
        }
        return "revert that field or give the object a new name"
                + (object.delete().isEmpty() ? "" : ", or let the next run create it again after: " + object.delete());
    }
}
