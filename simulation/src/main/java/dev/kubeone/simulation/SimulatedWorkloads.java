package dev.kubeone.simulation;

import dev.kubeone.model.facts.Symptom;
import dev.kubeone.steps.kubernetes.pods.Readiness;
import dev.kubeone.steps.kubernetes.pods.Workload;
import dev.kubeone.steps.kubernetes.pods.Workloads;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Deployments of a simulated cluster. */
record SimulatedWorkloads(SimulatedApiStore store) implements Workloads {
    @Override
    public List<Workload> all() {
        return store.record().deployments().entrySet().stream()
                .map(entry -> new Workload(
                        "Deployment " + entry.getKey(),
                        1,
                        broken(entry.getKey()) ? 0 : 1,
                        Instant.ofEpochMilli(entry.getValue()),
                        ""))
                .toList();
    }

    @Override
    public Outage outage(Workload workload) {
        var fault = store.world().clusterFaults().failing().get(workload.key().replace("Deployment ", "deployment "));
        return new Outage("", fault == null ? List.of() : List.of(fault.text()));
    }

    @Override
    public List<Workload> ofSystem() {
        return all().stream()
                .filter(workload -> workload.key().startsWith("Deployment kube-"))
                .toList();
    }

    @Override
    public List<String> unreadySystemPods() {
        return store.world().clusterFaults().failing().entrySet().stream()
                .filter(fault -> fault.getKey().startsWith("pod kube-"))
                .map(fault -> fault.getKey() + " is not ready")
                .sorted()
                .toList();
    }

    @Override
    public List<String> unavailableApis() {
        return Stream.ofNullable(store.world().clusterFaults().failing().get("aggregated api"))
                .map(Faults.Failing::text)
                .toList();
    }

    private boolean broken(String key) {
        return store.world().clusterFaults().failing().containsKey("deployment " + key)
                || store.cluster().whyNotAvailable(key).isPresent();
    }

    @Override
    public Optional<String> whyNotAvailable(String namespace, String workload) {
        return store.cluster().whyNotAvailable(namespace + "/" + workload.substring(workload.indexOf('/') + 1));
    }

    @Override
    public Readiness readiness(String namespace, String workload) {
        var key = namespace + "/" + workload.substring(workload.indexOf('/') + 1);
        return Optional.ofNullable(store.world().clusterFaults().failing().get("pod " + key))
                .map(Faults.Failing::text)
                .or(() -> whyNotAvailable(namespace, workload))
                .map(why -> new Readiness(0, why))
                .orElse(Readiness.READY);
    }

    /** Workloads that are starting, or whose fault would not show on a pod, have no symptoms. */
    @Override
    public List<Symptom> symptoms(List<String> nodes) {
        return List.of();
    }

    /** Simulated workloads have no such pods. */
    @Override
    public void restart(String namespace, String workload) {}

    @Override
    public String whyNoControlPlanePods() {
        return "";
    }

    @Override
    public List<String> webhooksWithoutServer() {
        return List.of();
    }

    @Override
    public List<String> webhooksOnOneNode() {
        return List.of();
    }

    /** KubeOne never ran on a simulated cluster. */
    @Override
    public List<String> imagesOfKubeOne() {
        return List.of();
    }

    /** Watches are not simulated, so the caller polls. */
    @Override
    public void watch(Workload workload, Duration limit) {}
}
