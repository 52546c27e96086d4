package dev.kubeone.activities.kubernetes.workloads;

import dev.kubeone.activities.kubernetes.api.Pages;
import dev.kubeone.activities.kubernetes.api.Watches;
import dev.kubeone.activities.kubernetes.pods.PodDiagnosis;
import dev.kubeone.activities.kubernetes.pods.ProbePods;
import dev.kubeone.model.facts.Symptom;
import dev.kubeone.steps.kubernetes.pods.Workload;
import dev.kubeone.steps.kubernetes.pods.Workloads.Outage;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.NodeAddress;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentCondition;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the availability of workloads. */
record WorkloadReading(KubernetesClient client) {
    /** A pod that has been unready for less than this may still recover and is not reported. */
    private static final Duration COMES_BACK = Duration.ofMinutes(1);

    List<Workload> workloads() {
        var deployments = Pages.of(client.apps().deployments().inAnyNamespace())
                .map(each -> workload(
                        each,
                        each.getSpec().getReplicas(),
                        each.getStatus() == null ? null : each.getStatus().getAvailableReplicas(),
                        refused(each)));
        var sets = Pages.of(client.apps().statefulSets().inAnyNamespace())
                .map(each -> workload(
                        each,
                        each.getSpec().getReplicas(),
                        each.getStatus() == null ? null : each.getStatus().getAvailableReplicas(),
                        ""));
        return Stream.concat(deployments, sets).toList();
    }

    /** Returns the Deployments and DaemonSets in a namespace. */
    Stream<Workload> workloads(String namespace) {
        var deployments = Pages.of(client.apps().deployments().inNamespace(namespace))
                .map(each ->
                        workload(each, available(each).wanted(), available(each).is(), refused(each)));
        var sets = Pages.of(client.apps().daemonSets().inNamespace(namespace))
                .map(each ->
                        workload(each, available(each).wanted(), available(each).is(), ""));
        return Stream.concat(deployments, sets);
    }

    /** Returns the unavailable workloads in a namespace for which a cause is known. */
    List<Symptom> symptoms(String namespace) {
        var deployments = Pages.of(client.apps().deployments().inNamespace(namespace))
                .flatMap(each -> symptom(
                        each, available(each), () -> Optional.of(refused(each)).filter(why -> !why.isEmpty())));
        var sets = Pages.of(client.apps().daemonSets().inNamespace(namespace))
                .flatMap(each -> symptom(each, available(each), () -> refused(each)));
        return Stream.concat(deployments, sets).toList();
    }

    /** @param refused why its controller cannot create pods */
    private Stream<Symptom> symptom(HasMetadata workload, Available available, Supplier<Optional<String>> refused) {
        var namespace = workload.getMetadata().getNamespace();
        var name = workload.getMetadata().getName();
        return available
                .why(name)
                .flatMap(why -> new PodDiagnosis(client, COMES_BACK)
                        .of(namespace, available.pods())
                        .or(refused)
                        .map(trouble -> new Symptom(
                                "workload/" + name,
                                namespace + ": " + why + ": " + trouble,
                                "run kubectl -n " + namespace
                                        + " describe pods to see the pod events, then fix the cause manually")))
                .stream();
    }

    /** Explains why some of a workload's pods are unavailable, unless only those on silent nodes are. */
    Optional<String> whyNotAvailable(String namespace, String workload) {
        var name = workload.substring(workload.indexOf('/') + 1);
        var available = switch (workload.substring(0, workload.indexOf('/'))) {
            case "DaemonSet" -> onNodes(namespace, name);
            case "StatefulSet" -> inOrder(namespace, name);
            default -> replicas(namespace, name);
        };
        return available == null
                ? Optional.of(workload + " does not exist in " + namespace)
                : available
                        .why(name)
                        .filter(why -> !new SilentNodes(client)
                                .explain(
                                        available.wanted(),
                                        Objects.requireNonNullElse(available.is(), 0),
                                        client.pods()
                                                .inNamespace(namespace)
                                                .withLabelSelector(available.pods())
                                                .list()
                                                .getItems()))
                        .map(why -> new PodDiagnosis(client)
                                .of(namespace, available.pods())
                                .map(trouble -> why + ": " + trouble)
                                .orElse(why));
    }

    /** @param key of a Deployment or StatefulSet; see {@link Workload#key} */
    Outage outage(String key) {
        var words = key.split("[ /]", -1);
        var namespace = words[1];
        var available = words[0].equals("StatefulSet") ? inOrder(namespace, words[2]) : replicas(namespace, words[2]);
        if (available == null) {
            return new Outage("", List.of());
        }
        var pods = Pages.of(client.pods().inNamespace(namespace).withLabelSelector(available.pods()))
                .filter(pod -> !PodDiagnosis.ready(pod) && !ProbePods.ended(pod))
                .toList();
        var placed =
                pods.stream().flatMap(pod -> PodDiagnosis.nodeOf(pod).stream()).toList();
        var nodes = Pages.of(client.nodes())
                .filter(node -> placed.contains(node.getMetadata().getName())
                        || (placed.size() < pods.size()
                                && PodDiagnosis.conditionTaints(node).findAny().isPresent()))
                .flatMap(node -> Stream.concat(
                        Stream.of(node.getMetadata().getName()),
                        node.getStatus().getAddresses().stream().map(NodeAddress::getAddress)));
        return new Outage(PodDiagnosis.withoutLogs(client).first(pods.stream()).orElse(""), nodes.toList());
    }

    /** @param key as for {@link #outage} */
    void watch(String key, Duration limit) {
        var words = key.split("[ /]", -1);
        if (words[0].equals("StatefulSet")) {
            var set = client.apps().statefulSets().inNamespace(words[1]).withName(words[2]);
            Watches.until(set, found -> available(found).why(key).isEmpty(), limit);
        } else {
            var deployment = client.apps().deployments().inNamespace(words[1]).withName(words[2]);
            Watches.until(deployment, found -> available(found).why(key).isEmpty(), limit);
        }
    }

    private @Nullable Available replicas(String namespace, String name) {
        var found = client.apps()
                .deployments()
                .inNamespace(namespace)
                .withName(name)
                .get();
        return found == null ? null : available(found);
    }

    private @Nullable Available inOrder(String namespace, String name) {
        var found = client.apps()
                .statefulSets()
                .inNamespace(namespace)
                .withName(name)
                .get();
        return found == null ? null : available(found);
    }

    private @Nullable Available onNodes(String namespace, String name) {
        var found =
                client.apps().daemonSets().inNamespace(namespace).withName(name).get();
        return found == null || found.getStatus() == null ? null : available(found);
    }

    private static Available available(Deployment found) {
        var status = found.getStatus();
        return new Available(
                found.getSpec().getReplicas(),
                status == null ? null : status.getAvailableReplicas(),
                found.getSpec().getSelector());
    }

    private static Available available(StatefulSet found) {
        var status = found.getStatus();
        return new Available(
                found.getSpec().getReplicas(),
                status == null ? null : status.getAvailableReplicas(),
                found.getSpec().getSelector());
    }

    private static Available available(DaemonSet found) {
        var status = found.getStatus();
        return new Available(
                status == null ? 0 : status.getDesiredNumberScheduled(),
                status == null ? null : status.getNumberAvailable(),
                found.getSpec().getSelector());
    }

    private record Available(Integer wanted, @Nullable Integer is, LabelSelector pods) {
        Optional<String> why(String name) {
            var available = is == null ? 0 : is;
            return available >= wanted
                    ? Optional.empty()
                    : Optional.of(available + " of " + wanted + " replicas of " + name + " are available");
        }
    }

    /** Returns why pod creation is rejected, for example by an admission webhook, a quota or a Pod Security level. */
    static String refused(Deployment deployment) {
        return deployment.getStatus() == null
                ? ""
                : deployment.getStatus().getConditions().stream()
                        .filter(condition -> condition.getType().equals("ReplicaFailure")
                                && condition.getStatus().equals("True"))
                        .map(DeploymentCondition::getMessage)
                        .findFirst()
                        .orElse("");
    }

    /** A DaemonSet reports rejected pods only in events, not in a condition. */
    private Optional<String> refused(DaemonSet set) {
        var status = set.getStatus();
        return status.getCurrentNumberScheduled() >= status.getDesiredNumberScheduled()
                ? Optional.empty()
                : new PodDiagnosis(client)
                        .lastWarning(set, "")
                        .map(Event::getMessage)
                        .map(PodDiagnosis::brief);
    }

    private static Workload workload(
            HasMetadata object, @Nullable Integer wanted, @Nullable Integer available, String refused) {
        var meta = object.getMetadata();
        return new Workload(
                object.getKind() + " " + meta.getNamespace() + "/" + meta.getName(),
                wanted == null ? 1 : wanted,
                available == null ? 0 : available,
                Instant.parse(meta.getCreationTimestamp()),
                refused);
    }
}
