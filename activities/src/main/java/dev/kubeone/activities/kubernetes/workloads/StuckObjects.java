package dev.kubeone.activities.kubernetes.workloads;

import dev.kubeone.activities.kubernetes.api.Pages;
import dev.kubeone.model.facts.Symptom;
import io.fabric8.kubernetes.api.model.APIService;
import io.fabric8.kubernetes.api.model.APIServiceCondition;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.NamespaceCondition;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds unavailable APIServices and namespaces that are stuck terminating. The former often causes the latter, because
 * deleting a namespace requires listing its contents in every API.
 */
final class StuckObjects {
    /** The grace period for starting API servers and terminating namespaces. */
    private static final Duration USUAL = Duration.ofMinutes(2);

    private final KubernetesClient client;
    private final Instant usual;

    StuckObjects(KubernetesClient client) {
        this(client, USUAL);
    }

    /** @param usual how long starting and deleting may take */
    StuckObjects(KubernetesClient client, Duration usual) {
        this.client = client;
        this.usual = Instant.now().minus(usual);
    }

    List<Symptom> all() {
        var services = client.apiServices().list().getItems().stream().flatMap(each -> unserved(each).stream());
        var namespaces = Pages.of(client.namespaces()).flatMap(each -> terminating(each).stream());
        return Stream.concat(services, namespaces).toList();
    }

    /** Returns the unavailable APIServices that have a Service, without a grace period. */
    List<String> apisThatMayReturn() {
        return client.apiServices().list().getItems().stream()
                .flatMap(service -> unavailable(service)
                        .filter(condition -> !"ServiceNotFound".equals(condition.getReason()))
                        .map(condition -> described(service, condition))
                        .stream())
                .toList();
    }

    private Optional<Symptom> unserved(APIService service) {
        var name = service.getMetadata().getName();
        return unavailable(service)
                .filter(condition -> since(condition).isBefore(usual))
                .map(condition -> new Symptom(
                        "api/" + name,
                        described(service, condition) + ", so namespaces cannot be deleted",
                        "check why its pods do not respond; if it is no longer needed, run: kubectl delete apiservice "
                                + name));
    }

    private static Optional<APIServiceCondition> unavailable(APIService service) {
        return Stream.ofNullable(service.getStatus())
                .flatMap(status -> status.getConditions().stream())
                .filter(condition -> condition.getType().equals("Available"))
                .filter(condition -> condition.getStatus().equals("False"))
                .findFirst();
    }

    private static String described(APIService service, APIServiceCondition condition) {
        return "APIService " + service.getMetadata().getName() + " is unavailable (" + condition.getMessage() + ")";
    }

    private static Instant since(APIServiceCondition condition) {
        return OffsetDateTime.parse(condition.getLastTransitionTime()).toInstant();
    }

    private Optional<Symptom> terminating(Namespace namespace) {
        var deletedAt = namespace.getMetadata().getDeletionTimestamp();
        if (deletedAt == null || OffsetDateTime.parse(deletedAt).toInstant().isAfter(usual)) {
            return Optional.empty();
        }
        var why = namespace.getStatus().getConditions().stream()
                .filter(condition -> condition.getStatus().equals("True"))
                .map(NamespaceCondition::getMessage)
                .findFirst();
        var name = namespace.getMetadata().getName();
        return Optional.of(
                new Symptom(
                        "namespace/" + name,
                        "namespace " + name + " has been terminating since " + deletedAt
                                + why.map(": "::concat).orElse(""),
                        "run kubectl describe namespace " + name
                                + " to see what remains, then restore the controller for its finalizers or remove the finalizers"));
    }
}
