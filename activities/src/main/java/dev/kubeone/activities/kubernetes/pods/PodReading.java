package dev.kubeone.activities.kubernetes.pods;

import dev.kubeone.activities.kubernetes.api.Pages;
import dev.kubeone.steps.kubernetes.pods.Budget;
import dev.kubeone.steps.kubernetes.pods.Budget.Requirement;
import dev.kubeone.steps.kubernetes.pods.NodePod;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads pods of nodes and the budgets that protect them. */
public record PodReading(KubernetesClient client) {
    private static final String MIRROR = "kubernetes.io/config.mirror";
    private static final String TEMPLATE = "pod-template-hash";

    public List<NodePod> podsOn(String node) {
        return client.pods().inAnyNamespace().withField("spec.nodeName", node).list().getItems().stream()
                .map(PodReading::pod)
                .toList();
    }

    /** Lists all pods once. Before Kubernetes 1.31, a request for one node's pods also reads all of them from etcd. */
    public Map<String, List<NodePod>> podsOn(Set<String> nodes) {
        return Pages.of(client.pods().inAnyNamespace())
                .filter(pod ->
                        nodes.contains(Objects.requireNonNullElse(pod.getSpec().getNodeName(), "")))
                .collect(Collectors.groupingBy(
                        pod -> pod.getSpec().getNodeName(), Collectors.mapping(PodReading::pod, Collectors.toList())));
    }

    public List<Budget> budgets() {
        return Pages.of(client.policy().v1().podDisruptionBudget().inAnyNamespace())
                .map(PodReading::budget)
                .toList();
    }

    public Optional<String> whyUnhealthy(Budget budget) {
        return Optional.ofNullable(client.policy()
                        .v1()
                        .podDisruptionBudget()
                        .inNamespace(budget.namespace())
                        .withName(budget.name())
                        .get())
                .map(found -> found.getSpec().getSelector())
                .flatMap(selector -> new PodDiagnosis(client).of(budget.namespace(), selector));
    }

    public static NodePod pod(Pod pod) {
        var meta = pod.getMetadata();
        var labels = nonNull(meta.getLabels());
        var controller = Optional.ofNullable(meta.getOwnerReferences()).orElse(List.of()).stream()
                .filter(owner -> Boolean.TRUE.equals(owner.getController()))
                .findFirst();
        return new NodePod(
                meta.getNamespace(),
                meta.getName(),
                meta.getUid(),
                labels,
                controller.map(owner -> owner(owner, labels)).orElse(""),
                controller.map(OwnerReference::getKind).orElse(""),
                nonNull(meta.getAnnotations()).containsKey(MIRROR),
                pod.getSpec().getVolumes().stream().anyMatch(volume -> volume.getEmptyDir() != null),
                finished(pod),
                pod.getStatus().getConditions().stream()
                        .anyMatch(condition -> condition.getType().equals("Ready")
                                && condition.getStatus().equals("True")),
                instant(meta.getDeletionTimestamp()));
    }

    /** The kubelet reports a deleted pod's last phase first, and sets its grace period to 0 when it has unmounted its volumes. */
    public static boolean finished(Pod pod) {
        var grace = pod.getMetadata().getDeletionGracePeriodSeconds();
        return ProbePods.ended(pod) && (grace == null || grace == 0);
    }

    /** Reports the Deployment instead of its ReplicaSet, whose name is the Deployment's name plus the template hash. */
    private static String owner(OwnerReference owner, Map<String, String> labels) {
        var suffix = "-" + labels.getOrDefault(TEMPLATE, "");
        return owner.getKind().equals("ReplicaSet")
                        && suffix.length() > 1
                        && owner.getName().endsWith(suffix)
                ? "Deployment " + owner.getName().substring(0, owner.getName().length() - suffix.length())
                : owner.getKind() + " " + owner.getName();
    }

    static Budget budget(PodDisruptionBudget budget) {
        var status = budget.getStatus();
        return new Budget(
                budget.getMetadata().getNamespace(),
                budget.getMetadata().getName(),
                rule(budget),
                requirements(budget.getSpec().getSelector()),
                status == null ? 0 : nonNull(status.getDisruptionsAllowed()),
                status == null ? 0 : nonNull(status.getCurrentHealthy()),
                status == null ? 0 : nonNull(status.getDesiredHealthy()),
                status == null ? 0 : nonNull(status.getExpectedPods()),
                exhaustedSince(budget),
                !nonNull(budget.getMetadata().getOwnerReferences()).isEmpty());
    }

    private static String rule(PodDisruptionBudget budget) {
        var spec = budget.getSpec();
        return spec.getMaxUnavailable() != null
                ? "maxUnavailable " + text(spec.getMaxUnavailable())
                : "minAvailable " + (spec.getMinAvailable() == null ? "1" : text(spec.getMinAvailable()));
    }

    private static String text(IntOrString value) {
        return String.valueOf(value.getValue());
    }

    private static @Nullable Instant exhaustedSince(PodDisruptionBudget budget) {
        if (budget.getStatus() == null) {
            return null;
        }
        return nonNull(budget.getStatus().getConditions()).stream()
                .filter(condition -> condition.getType().equals("DisruptionAllowed")
                        && condition.getStatus().equals("False"))
                .flatMap(condition -> Stream.ofNullable(instant(condition.getLastTransitionTime())))
                .findFirst()
                .orElse(null);
    }

    /** An empty selector matches all pods in the namespace; a null selector matches none. */
    private static @Nullable List<Requirement> requirements(@Nullable LabelSelector selector) {
        if (selector == null) {
            return null;
        }
        var requirements = new ArrayList<Requirement>();
        nonNull(selector.getMatchLabels())
                .forEach((key, value) -> requirements.add(new Requirement(key, "In", Set.of(value))));
        nonNull(selector.getMatchExpressions())
                .forEach(each -> requirements.add(
                        new Requirement(each.getKey(), each.getOperator(), Set.copyOf(nonNull(each.getValues())))));
        return requirements;
    }

    private static @Nullable Instant instant(@Nullable String time) {
        return time == null || time.isEmpty() ? null : Instant.parse(time);
    }

    private static int nonNull(@Nullable Integer number) {
        return number == null ? 0 : number;
    }

    private static <T> List<T> nonNull(@Nullable List<T> list) {
        return list == null ? List.of() : list;
    }

    private static Map<String, String> nonNull(@Nullable Map<String, String> map) {
        return map == null ? Map.of() : map;
    }
}
