package dev.kubeone.steps.index;

import dev.kubeone.model.plan.Blocker;
import dev.kubeone.model.secret.FreeValue;
import dev.kubeone.model.secret.ManifestValues.Found;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.secrets.ResolvedReferences.Unresolved;
import java.util.List;

/** Checks that the worker can resolve every secret reference, and reports strings that only resemble one. */
final class ReferencesResolve implements Guard {
    @Override
    public List<Blocker> blockers(ClusterView view) {
        return view.references().unresolved().stream().map(this::blocker).toList();
    }

    @Override
    public List<String> warnings(ClusterView view) {
        return view.references().keptAsText().stream()
                .map(found -> found.path() + ": " + found.written() + " is deployed as text, because there is no such "
                        + (found.written().startsWith("env:") ? "variable" : "file on the worker")
                        + " → to confirm this, write " + FreeValue.TEXT + found.written())
                .toList();
    }

    private Blocker blocker(Unresolved unresolved) {
        var failure = unresolved.failure();
        var found = unresolved.found();
        return blocker(
                "",
                found.path() + ": could not " + failure.what() + ": " + failure.why(),
                failure.next() + asText(found));
    }

    private static String asText(Found found) {
        var free = found.place() != FreeValue.Place.SECRET;
        return free && (found.written().startsWith("env:") || found.written().startsWith("file:"))
                ? ". If it is plain text, write " + FreeValue.TEXT + found.written()
                : "";
    }
}
