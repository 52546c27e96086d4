package dev.kubeone.activities.kubernetes.pods;

import dev.kubeone.activities.kubernetes.api.ApiNames;
import dev.kubeone.activities.kubernetes.api.ParallelQueries;
import dev.kubeone.steps.kubernetes.pods.ProbeSet;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.ServicePortBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The objects of a {@link ProbeSet}.
 *
 * @param name the name of the set and its Service, and the prefix of its pod names
 */
record ProbeObjects(KubernetesClient client, String name) {
    private static final String SYSTEM = ApiNames.SYSTEM;
    static final String LABEL = "kubeone.io/probe";
    /** No observation takes this long, so older objects belong to an interrupted one. */
    private static final Duration ABANDONED = Duration.ofMinutes(10);
    /** A healthy kubelet rejects pods for these reasons: the node is full, or a taint already reports the pressure. */
    private static final Set<String> NO_FAULT = Set.of("OutOfpods", "Evicted");

    /** After its API server restarts, a kubelet backs off for up to a minute before it watches pods, and again before it lists them. */
    static final Duration WATCH_RECOVERY = Duration.ofMinutes(2);

    private static final Duration BETWEEN_CHECKS = Duration.ofSeconds(5);

    /**
     * @param grace how long a pod has to overcome an error after the kubelets have seen the pods. A pod without an error
     *     also gets what remains of {@link #WATCH_RECOVERY}.
     */
    ProbeSet start(List<String> nodes, String image, Duration grace, Runnable remove) {
        deleteAbandoned();
        String service;
        try {
            service = createService();
            ParallelQueries.map(nodes, node -> client.resource(pod(node, image)).create());
        } catch (KubernetesClientException e) {
            return new ProbeSet(Map.of(), Map.of(), withoutNames(PodDryRun.refusal(e)), "", remove);
        }
        var running = new TreeMap<String, String>();
        var failed = new TreeMap<String, String>();
        for (var pod : awaitStart(grace)) {
            if (ProbePods.runs(pod)) {
                running.put(pod.getSpec().getNodeName(), pod.getMetadata().getUid());
            } else if (!NO_FAULT.contains(String.valueOf(pod.getStatus().getReason()))) {
                failed.put(pod.getSpec().getNodeName(), whyNotRunning(pod));
            }
        }
        return new ProbeSet(running, failed, "", service, remove);
    }

    private String whyNotRunning(Pod pod) {
        return ProbePods.seen(pod)
                ? withoutNames(new ProbePods(client).state(pod))
                : "the kubelet has not reported its status";
    }

    /** Creates one pod and no Service. */
    Pod startOne(String node, String image) {
        deleteAbandoned();
        return client.resource(pod(node, image)).create();
    }

    void delete() {
        client.pods()
                .inNamespace(SYSTEM)
                .withLabel(LABEL, name)
                .withGracePeriod(0)
                .delete();
        client.services().inNamespace(SYSTEM).withName(name).delete();
    }

    /** Removes generated names, so that the same fault has the same text on all nodes and in all observations. */
    private String withoutNames(String text) {
        return text.replaceAll(name + "[-a-z0-9]*", "kubeone-probe");
    }

    private void deleteAbandoned() {
        var before = Instant.now().minus(ABANDONED);
        Stream.<HasMetadata>concat(
                        client.pods().inNamespace(SYSTEM).withLabel(LABEL).list().getItems().stream(),
                        client.services().inNamespace(SYSTEM).withLabel(LABEL).list().getItems().stream())
                .filter(each ->
                        Instant.parse(each.getMetadata().getCreationTimestamp()).isBefore(before))
                .forEach(each -> client.resource(each).withGracePeriod(0).delete());
    }

    private Pod pod(String node, String image) {
        return ProbePods.pod(node, image)
                .edit()
                .editMetadata()
                .withName(null)
                .withGenerateName(name + "-")
                .addToLabels(LABEL, name)
                .endMetadata()
                .editSpec()
                .withActiveDeadlineSeconds(ABANDONED.toSeconds())
                .endSpec()
                .build();
    }

    /** Returns the Service's name, or "" if the cluster has no DNS pods to select. */
    private String createService() {
        var dns = client.services().inNamespace(SYSTEM).withName("kube-dns").get();
        if (dns == null || dns.getSpec().getSelector().isEmpty()) {
            return "";
        }
        var ports = dns.getSpec().getPorts().stream()
                .map(port -> new ServicePortBuilder(port).withNodePort(null).build())
                .toList();
        client.resource(new ServiceBuilder()
                        .withNewMetadata()
                        .withName(name)
                        .withNamespace(SYSTEM)
                        .addToLabels(LABEL, name)
                        .endMetadata()
                        .withNewSpec()
                        .withSelector(dns.getSpec().getSelector())
                        .withPorts(ports)
                        .endSpec()
                        .build())
                .create();
        return name;
    }

    private List<Pod> awaitStart(Duration grace) {
        var deadline = Instant.now().plus(WATCH_RECOVERY);
        // The kubelet of a node that stops being Ready is not merely late.
        awaitLate(ProbePods::seen, this::isOnReadyNode, BETWEEN_CHECKS, deadline);
        return awaitLate(
                pod -> !ProbePods.seen(pod) || ProbePods.runs(pod) || ProbePods.ended(pod),
                pod -> isOnReadyNode(pod)
                        && new PodDiagnosis(client).first(Stream.of(pod)).isEmpty(),
                grace,
                deadline.plus(grace));
    }

    /** Waits up to {@code first} for all pods to be done, and then until the deadline while one is merely late. */
    private List<Pod> awaitLate(Predicate<Pod> done, Predicate<Pod> late, Duration first, Instant deadline) {
        var pods = await(first, done);
        while (Instant.now().isBefore(deadline)
                && pods.stream().anyMatch(done.negate().and(late))) {
            pods = await(BETWEEN_CHECKS, done);
        }
        return pods;
    }

    private boolean isOnReadyNode(Pod pod) {
        var node = client.nodes().withName(pod.getSpec().getNodeName()).get();
        return node != null && Readiness.isNodeReady(node);
    }

    /** Returns the pods once all meet the condition, or after the timeout. */
    private List<Pod> await(Duration longest, Predicate<Pod> condition) {
        var pods = client.pods().inNamespace(SYSTEM).withLabel(LABEL, name);
        var settled = pods.informOnCondition(all -> all.stream().allMatch(condition));
        try {
            return settled.get(longest.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            return pods.list().getItems();
        } catch (ExecutionException e) {
            throw new KubernetesClientException("could not watch the probe pods", e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new KubernetesClientException("interrupted while waiting for the probe pods to start", e);
        } finally {
            settled.cancel(true);
        }
    }
}
