package dev.kubeone.activities.kubernetes.objects;

import dev.kubeone.activities.kubernetes.api.Pages;
import dev.kubeone.activities.kubernetes.api.ParallelQueries;
import io.fabric8.kubernetes.api.model.APIResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists the members of all sets. Each kind is discovered and listed once, regardless of how many sets contain it. */
public final class SetMembers {
    private final KubernetesClient client;

    private SetMembers(KubernetesClient client) {
        this.client = client;
    }

    /** @param kinds in the format of ApplySet parents, such as "ConfigMap" or "Deployment.apps" */
    public static List<HasMetadata> of(KubernetesClient client, Collection<String> kinds) {
        return labelled(client, kinds, ApplySet.MARKS);
    }

    /** The objects of these kinds that match a label selector, once for each selector that they match. */
    public static List<HasMetadata> labelled(
            KubernetesClient client, Collection<String> kinds, List<String> selectors) {
        var members = new SetMembers(client);
        var groups = kinds.stream().collect(Collectors.groupingBy(SetMembers::group, Collectors.toSet()));
        var resources = flat(ParallelQueries.map(groups.entrySet(), members::served));
        var questions = resources.stream()
                .flatMap(resource -> selectors.stream().map(label -> Map.entry(resource, label)))
                .toList();
        return flat(ParallelQueries.map(questions, question -> members.list(question.getKey(), question.getValue())));
    }

    private static String group(String kind) {
        var dot = kind.indexOf('.');
        return dot < 0 ? "" : kind.substring(dot + 1);
    }

    private static <T> List<T> flat(List<List<T>> lists) {
        return lists.stream().flatMap(List::stream).toList();
    }

    /** Returns the served resources of one API group. A kind whose CRD was deleted has no objects. */
    private List<ResourceDefinitionContext> served(Map.Entry<String, Set<String>> wanted) {
        var group = wanted.getKey();
        var found = group.isEmpty() ? null : client.getApiGroup(group);
        if (found == null && !group.isEmpty()) {
            return List.of();
        }
        var version = found == null ? "v1" : found.getPreferredVersion().getVersion();
        var all = client.getApiResources(group.isEmpty() ? version : group + "/" + version);
        var resources = all == null ? Stream.<APIResource>empty() : all.getResources().stream();
        return resources
                .filter(each -> !each.getName().contains("/"))
                .filter(each -> wanted.getValue().contains(each.getKind() + (group.isEmpty() ? "" : "." + group)))
                .map(each -> new ResourceDefinitionContext.Builder()
                        .withGroup(group)
                        .withVersion(version)
                        .withKind(each.getKind())
                        .withPlural(each.getName())
                        .withNamespaced(each.getNamespaced())
                        .build())
                .toList();
    }

    private List<HasMetadata> list(ResourceDefinitionContext resource, String label) {
        return List.copyOf(Pages.of(client.genericKubernetesResources(resource)
                        .inAnyNamespace()
                        .withLabelSelector(label))
                .toList());
    }
}
