package dev.kubeone.activities.kubernetes.addons;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kubeone.activities.kubernetes.addons.ReleaseObjects.Live;
import dev.kubeone.activities.kubernetes.objects.ObjectComparison;
import dev.kubeone.activities.kubernetes.pods.PodDiagnosis;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;

/** Finds out why a Helm revision is not finishing, from its hooks, its pods and its other objects. Not thread-safe. */
final class ReleaseDiagnosis {
    private static final Set<String> WORKLOADS = Set.of("Deployment", "StatefulSet", "DaemonSet", "ReplicaSet", "Pod");
    private static final Set<String> AWAITED = Set.of(UserData.CLAIM, "Service");
    private static final Set<String> HOOKS = Set.of("Job", "Pod");

    private final boolean waits;
    private final PodReasons pods = new PodReasons();

    /** A hook's delete policy may remove the evidence as soon as it has failed. */
    private Optional<Reason> lastOfHook = Optional.empty();

    /** @param waits whether Helm waits for the revision's objects; it always waits for hooks */
    ReleaseDiagnosis(boolean waits) {
        this.waits = waits;
    }

    /**
     * Why something is not ready.
     *
     * @param diagnosed whether something is known to be wrong, as opposed to still starting
     * @param permanent whether it cannot go away by itself
     */
    record Reason(String text, boolean diagnosed, boolean permanent) {
        static final Comparator<Reason> GRAVEST_FIRST = Comparator.comparing(Reason::permanent)
                .thenComparing(Reason::diagnosed)
                .reversed();

        static Reason starting(String text) {
            return new Reason(text, false, false);
        }

        static Reason failing(String text) {
            return new Reason(text, true, false);
        }

        Reason of(String subject) {
            return new Reason(subject + ": " + text, diagnosed, permanent);
        }
    }

    Optional<Reason> find(KubernetesClient client, Revision revision) {
        var ofHook = ofHooks(client, revision);
        return ofHook.isPresent() || !waits ? ofHook : ofObjects(client, revision);
    }

    /** The reason behind an error of Helm, where the error does not contain it. */
    Optional<Reason> ofFailure(KubernetesClient client, Revision revision, String error) {
        if (revision.hooks().stream()
                .anyMatch(hook -> hook.phase().equals("Failed")
                        || error.contains(" " + hook.object().name() + " failed"))) {
            var current = ofHooks(client, revision);
            return lastOfHook.or(() -> current);
        }
        return HelmErrors.isTimeout(error) ? find(client, revision) : Optional.empty();
    }

    private Optional<Reason> ofHooks(KubernetesClient client, Revision revision) {
        var started = revision.hooks().stream()
                .filter(hook -> HOOKS.contains(hook.object().kind()))
                .filter(hook -> !hook.phase().isEmpty() && !hook.phase().equals("Succeeded"))
                .map(Revision.Hook::object)
                .toList();
        var found = ReleaseObjects.live(client, revision, started).stream()
                .flatMap(live -> reason(client, live).stream()
                        .map(each -> each.of("hook " + live.stored().name())))
                .min(Reason.GRAVEST_FIRST);
        if (found.filter(Reason::diagnosed).isPresent()) {
            lastOfHook = found;
        }
        return found;
    }

    private Optional<Reason> ofObjects(KubernetesClient client, Revision revision) {
        var awaited = revision.manifest().objects().stream()
                .filter(each ->
                        each.apiVersion().equals("v1") || each.apiVersion().startsWith("apps/"))
                .filter(each -> WORKLOADS.contains(each.kind()) || AWAITED.contains(each.kind()))
                .toList();
        return ReleaseObjects.live(client, revision, awaited).stream()
                .flatMap(live -> reason(client, live).stream())
                .min(Reason.GRAVEST_FIRST);
    }

    private Optional<Reason> reason(KubernetesClient client, Live live) {
        var tree = client.getKubernetesSerialization().convertValue(live.object(), JsonNode.class);
        return switch (live.object().getKind()) {
            case "Pod" -> pods.of(client, client.getKubernetesSerialization().convertValue(tree, Pod.class), live);
            case UserData.CLAIM ->
                tree.at("/status/phase").asText().equals("Bound")
                        ? Optional.empty()
                        : Optional.of(warning(client, live, "is not bound"));
            case "Service" ->
                tree.at("/spec/type").asText().equals("LoadBalancer")
                                && tree.at("/status/loadBalancer/ingress").isEmpty()
                        ? Optional.of(warning(client, live, "has no load balancer address"))
                        : Optional.empty();
            case "Job" -> condition(tree, "Complete").isPresent() ? Optional.empty() : ofWorkload(client, live, tree);
            default -> ofWorkload(client, live, tree);
        };
    }

    private Optional<Reason> ofWorkload(KubernetesClient client, Live live, JsonNode tree) {
        var refused = condition(tree, "ReplicaFailure");
        if (refused.isPresent()) {
            return Optional.of(
                    Reason.failing(PodDiagnosis.brief(refused.get())).of(ObjectComparison.title(live.object())));
        }
        var selector = client.getKubernetesSerialization().convertValue(tree.at("/spec/selector"), LabelSelector.class);
        var found = client.pods()
                .inNamespace(live.object().getMetadata().getNamespace())
                .withLabelSelector(selector)
                .list()
                .getItems();
        if (found.isEmpty()) {
            var wanted = tree.at("/spec/replicas")
                    .asInt(tree.at("/status/desiredNumberScheduled").asInt(1));
            return wanted == 0 ? Optional.empty() : Optional.of(warning(client, live, "has no pods"));
        }
        return found.stream()
                .sorted(Comparator.comparing((Pod pod) -> pod.getMetadata().getCreationTimestamp())
                        .reversed())
                .flatMap(pod -> pods.of(client, pod, live).stream())
                .min(Reason.GRAVEST_FIRST);
    }

    /** The object's state, with its latest warning event if there is one. */
    private static Reason warning(KubernetesClient client, Live live, String state) {
        var text = ObjectComparison.title(live.object()) + " " + state;
        return new PodDiagnosis(client)
                .lastWarning(live.object(), "")
                .map(event ->
                        Reason.failing(text + ": " + PodDiagnosis.brief(event.getReason() + ": " + event.getMessage())))
                .orElseGet(() -> Reason.starting(text));
    }

    private static Optional<String> condition(JsonNode object, String type) {
        return object.at("/status/conditions")
                .valueStream()
                .filter(each -> each.path("type").asText().equals(type)
                        && each.path("status").asText().equals("True"))
                .map(each -> each.path("message").asText())
                .findFirst();
    }
}
