package dev.kubeone.activities.kubernetes.workloads;

import dev.kubeone.activities.kubernetes.api.Pages;
import dev.kubeone.activities.kubernetes.pods.PodDiagnosis;
import dev.kubeone.activities.kubernetes.pods.ProbePods;
import dev.kubeone.steps.kubernetes.pods.Readiness;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads whether a workload has rolled out, as "kubectl rollout status" does, and why not. */
record ReadinessReading(KubernetesClient client) {
    private static final String ON_DELETE = "OnDelete";
    private static final Set<String> POD_OWNERS = Set.of("ReplicaSet", "DaemonSet");

    /** @param workload kind and name: "DaemonSet/canal" */
    Readiness of(String namespace, String workload) {
        var name = workload.substring(workload.indexOf('/') + 1);
        var apps = client.apps();
        var readiness = switch (workload.substring(0, workload.indexOf('/'))) {
            case "DaemonSet" ->
                Optional.ofNullable(apps.daemonSets()
                                .inNamespace(namespace)
                                .withName(name)
                                .get())
                        .map(this::daemonSet);
            case "StatefulSet" ->
                Optional.ofNullable(apps.statefulSets()
                                .inNamespace(namespace)
                                .withName(name)
                                .get())
                        .map(this::statefulSet);
            case "Deployment" ->
                Optional.ofNullable(apps.deployments()
                                .inNamespace(namespace)
                                .withName(name)
                                .get())
                        .map(this::deployment);
            default -> throw new IllegalArgumentException(workload + " is not a workload");
        };
        return readiness.orElseGet(() -> new Readiness(0, workload + " does not exist in " + namespace));
    }

    /** Describes the scheduled pods of Deployments and DaemonSets that are not ready, and that waiting may help. */
    Stream<String> unreadyPods(String namespace) {
        var silent = new SilentNodes(client).names();
        return Pages.of(client.pods().inNamespace(namespace))
                .filter(pod -> pod.getMetadata().getOwnerReferences().stream()
                        .anyMatch(owner -> POD_OWNERS.contains(owner.getKind())))
                .filter(pod -> !PodDiagnosis.ready(pod) && !ProbePods.ended(pod) && !pod.isMarkedForDeletion())
                .filter(pod -> PodDiagnosis.nodeOf(pod)
                        .filter(node -> !silent.contains(node))
                        .isPresent())
                .map(pod -> "pod " + namespace + "/" + PodDiagnosis.titled(pod) + " is not ready");
    }

    private Readiness deployment(Deployment found) {
        var status = found.getStatus();
        if (status == null || behind(found, status.getObservedGeneration())) {
            return unseen(found);
        }
        var updated = count(status.getUpdatedReplicas());
        // Old pods stay available while new ones fail, so they do not count.
        var old = count(status.getReplicas()) - updated;
        var counts = new Counts(
                count(found.getSpec().getReplicas()), updated, Math.max(0, count(status.getAvailableReplicas()) - old));
        if (counts.complete()) {
            return Readiness.READY;
        }
        var pods = pods(found, found.getSpec().getSelector());
        return updated >= counts.wanted() && new SilentNodes(client).explain(counts.wanted(), counts.available(), pods)
                ? Readiness.READY
                : notReady(found, counts, pods, WorkloadReading.refused(found));
    }

    private Readiness statefulSet(StatefulSet found) {
        var status = found.getStatus();
        if (status == null || behind(found, status.getObservedGeneration())) {
            return unseen(found);
        }
        var wanted = count(found.getSpec().getReplicas());
        var strategy = found.getSpec().getUpdateStrategy();
        var manual = strategy.getType().equals(ON_DELETE)
                || (strategy.getRollingUpdate() != null
                        && count(strategy.getRollingUpdate().getPartition()) > 0);
        var counts = new Counts(
                wanted, manual ? wanted : count(status.getUpdatedReplicas()), count(status.getAvailableReplicas()));
        return counts.complete()
                ? Readiness.READY
                : notReady(found, counts, pods(found, found.getSpec().getSelector()), lastWarning(found));
    }

    private Readiness daemonSet(DaemonSet found) {
        var status = found.getStatus();
        if (status == null || behind(found, status.getObservedGeneration())) {
            return unseen(found);
        }
        var wanted = count(status.getDesiredNumberScheduled());
        var manual = found.getSpec().getUpdateStrategy().getType().equals(ON_DELETE);
        var counts = new Counts(
                wanted,
                manual ? wanted : count(status.getUpdatedNumberScheduled()),
                count(status.getNumberAvailable()));
        if (counts.complete()) {
            return Readiness.READY;
        }
        var silent = new SilentNodes(client).names();
        var all = pods(found, found.getSpec().getSelector());
        var live = all.stream()
                .filter(pod -> PodDiagnosis.nodeOf(pod).filter(silent::contains).isEmpty())
                .toList();
        // A pod on an unresponsive node also blocks the rolling update, so the other pods are accepted at any revision.
        var onlySilentAreMissing = live.size() < all.size()
                && all.size() >= wanted
                && live.stream().allMatch(PodDiagnosis::ready);
        return onlySilentAreMissing ? Readiness.READY : notReady(found, counts, live, lastWarning(found));
    }

    private record Counts(int wanted, int updated, int available) {
        boolean complete() {
            return updated >= wanted && available >= wanted;
        }
    }

    /** @param refused why the controller cannot create pods, or "" */
    private Readiness notReady(HasMetadata workload, Counts counts, List<Pod> pods, String refused) {
        var state = Math.min(counts.updated(), counts.available()) + " of " + counts.wanted() + " pods of "
                + workload.getKind() + " " + workload.getMetadata().getName() + " are updated and available";
        var why = new PodDiagnosis(client)
                .first(pods.stream())
                .or(() -> pods.stream()
                        .filter(pod -> !PodDiagnosis.ready(pod))
                        .map(pod -> PodDiagnosis.titled(pod) + " is "
                                + pod.getStatus().getPhase() + " and not ready")
                        .findFirst())
                .map(reason -> "pod " + reason)
                .orElse(refused);
        return new Readiness(counts.updated() + counts.available(), why.isEmpty() ? state : state + " (" + why + ")");
    }

    private List<Pod> pods(HasMetadata workload, LabelSelector selector) {
        return client.pods()
                .inNamespace(workload.getMetadata().getNamespace())
                .withLabelSelector(selector)
                .list()
                .getItems();
    }

    private String lastWarning(HasMetadata workload) {
        return new PodDiagnosis(client)
                .lastWarning(workload, "")
                .map(Event::getMessage)
                .map(PodDiagnosis::brief)
                .orElse("");
    }

    private static boolean behind(HasMetadata workload, @Nullable Long observed) {
        return observed == null || observed < workload.getMetadata().getGeneration();
    }

    private static Readiness unseen(HasMetadata workload) {
        return new Readiness(
                0,
                "kube-controller-manager has not processed " + workload.getKind() + " "
                        + workload.getMetadata().getName() + " yet");
    }

    private static int count(@Nullable Integer value) {
        return Objects.requireNonNullElse(value, 0);
    }
}
