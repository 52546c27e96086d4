package dev.kubeone.steps.versions;

import dev.kubeone.catalog.releases.RemovedApis;
import dev.kubeone.model.facts.SafetyFacts.ApiUse;
import dev.kubeone.model.facts.SafetyFacts.Probe;
import dev.kubeone.model.plan.Blocker;
import dev.kubeone.steps.addons.objects.ObjectSet;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks that neither clients nor addons use an API version that the target release removes. Client usage is read from
 * the API server metric {@code apiserver_requested_deprecated_apis}.
 */
public final class RemovedApisInUse implements Guard {

    private final RemovedApis catalog;

    public RemovedApisInUse() {
        this(RemovedApis.shipped());
    }

    RemovedApisInUse(RemovedApis catalog) {
        this.catalog = catalog;
    }

    @Override
    public List<Blocker> blockers(ClusterView view) {
        var asked = uses(view).entrySet().stream()
                .filter(use -> RemovedApis.gone(use.getKey().removedIn(), view.version()))
                .map(
                        use -> blocker(
                                String.join(", ", use.getValue()),
                                sentence(use.getKey()) + ", and the manifest specifies " + view.version(),
                                "find the client in the audit log and update it; the metric is reset when API servers restart"));
        return Stream.concat(asked, addons(view)).toList();
    }

    @Override
    public List<String> warnings(ClusterView view) {
        var used = uses(view).entrySet().stream()
                .filter(use -> !RemovedApis.gone(use.getKey().removedIn(), view.version()))
                .map(use -> sentence(use.getKey()) + " (seen by " + String.join(", ", use.getValue()) + ")");
        // Omit the reason, because it contains addresses and times, and warnings are part of the plan's digest.
        var unknown = view.facts().api().safety().etcd().stream()
                .filter(state -> state.whyUnknown(Probe.API_METRICS).isPresent())
                .map(state -> "could not check for clients of removed APIs: the API server on " + state.host()
                        + " did not return its metrics");
        return Stream.concat(used, unknown).toList();
    }

    private Stream<Blocker> addons(ClusterView view) {
        return view.components().stream()
                .filter(ObjectSet::own)
                .flatMap(addon -> addon.files().entrySet().stream())
                .flatMap(file -> catalog.usedIn(file.getValue(), view.version()).stream()
                        .map(use -> blocker(
                                "addons/" + file.getKey(),
                                use.kind() + " of " + use.api() + " was removed in Kubernetes " + use.removedIn(),
                                use.instead().isEmpty()
                                        ? "remove the object; the API has no replacement"
                                        : "migrate it to " + use.instead())));
    }

    /** Groups the hosts by the deprecated API that was requested from them. */
    private static Map<Use, List<String>> uses(ClusterView view) {
        return view.facts().api().safety().deprecatedApis().stream()
                .collect(Collectors.groupingBy(
                        use -> new Use(use.api(), use.resource(), use.removedIn()),
                        TreeMap::new,
                        Collectors.mapping(ApiUse::host, Collectors.toList())));
    }

    private static String sentence(Use use) {
        return "a client uses " + use.resource() + " of " + use.api() + ", which is removed in Kubernetes "
                + use.removedIn();
    }

    private record Use(String api, String resource, String removedIn) implements Comparable<Use> {
        @Override
        public int compareTo(Use other) {
            return (api + " " + resource).compareTo(other.api + " " + other.resource);
        }
    }
}
