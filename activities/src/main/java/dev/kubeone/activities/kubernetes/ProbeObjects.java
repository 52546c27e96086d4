package dev.kubeone.activities.kubernetes;

import dev.kubeone.steps.kubernetes.pods.ProbeSet;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.ServicePortBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/**
 * The objects of a {@link ProbeSet}.
 *
 * @param name the name of the set and its Service, and the prefix of its pod names
 */
record ProbeObjects(KubernetesClient client, String name) {
    private static final String SYSTEM = Fabric8ClusterApi.SYSTEM;
    static final String LABEL = "kubeone.io/probe";
    /** No observation takes this long, so older objects belong to an interrupted one. */
    private static final Duration ABANDONED = Duration.ofMinutes(10);
    /** A healthy kubelet rejects pods for these reasons: the node is full, or a taint already reports the pressure. */
    private static final Set<String> NO_FAULT = Set.of("OutOfpods", "Evicted");

    /** @param longest the timeout for the pods to start */
    ProbeSet start(List<String> nodes, String image, Duration longest, Runnable remove) {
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
        for (var pod : await(longest)) {
            if (ProbePods.runs(pod)) {
                running.put(pod.getSpec().getNodeName(), pod.getMetadata().getUid());
            } else if (!NO_FAULT.contains(String.valueOf(pod.getStatus().getReason()))) {
                failed.put(pod.getSpec().getNodeName(), withoutNames(new ProbePods(client).state(pod)));
            }
        }
        return new ProbeSet(running, failed, "", service, remove);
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

    /** Returns the pods once all are running or terminated, or after the timeout. */
    private List<Pod> await(Duration longest) {
        var pods = client.pods().inNamespace(SYSTEM).withLabel(LABEL, name);
        var settled = pods.informOnCondition(
                all -> all.stream().allMatch(pod -> ProbePods.runs(pod) || ProbePods.ended(pod)));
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
