package dev.kubeone.activities.kubernetes.workloads;

import dev.kubeone.activities.kubernetes.api.ApiNames;
import dev.kubeone.activities.kubernetes.pods.PodDiagnosis;
import dev.kubeone.model.facts.Symptom;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientTimeoutException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Detects control plane problems while the API is available: crashing pods and missing leaders. */
record ControlPlaneSymptoms(KubernetesClient client) {
    /** A Lease expires after 15 seconds (--leader-elect-lease-duration), and another candidate then acquires it. */
    private static final Duration STALE = Duration.ofSeconds(25);
    /** A leader renews its Lease every two seconds. */
    private static final int RENEWED_SECONDS = 5;
    /** The startup probes of these pods start after ten seconds and repeat every ten seconds. */
    private static final Duration STARTS = Duration.ofSeconds(45);

    List<Symptom> all() {
        return Stream.of(
                        pods(),
                        leader("kube-controller-manager", "pods are not created or replaced"),
                        leader("kube-scheduler", "new pods stay Pending"))
                .flatMap(Optional::stream)
                .toList();
    }

    private Optional<Symptom> pods() {
        var pods = client.pods()
                .inNamespace(ApiNames.SYSTEM)
                .withLabel("tier", "control-plane")
                .list();
        return new PodDiagnosis(client, STARTS)
                .first(pods.getItems().stream().filter(pod -> !PodDiagnosis.ready(pod) && !orphaned(pod)))
                .map(why -> new Symptom(
                        "control-plane",
                        "a control plane pod is not ready: " + why,
                        "fix the reported error on the pod's host; its log is in /var/log/pods on that host"));
    }

    /** The pods of a removed node remain until the controller manager collects them, which can take minutes. */
    private boolean orphaned(Pod pod) {
        var node = pod.getSpec().getNodeName();
        return node != null && client.nodes().withName(node).get() == null;
    }

    private Optional<Symptom> leader(String component, String effect) {
        return led(component)
                ? Optional.empty()
                : Optional.of(new Symptom(
                        "leader/" + component,
                        component + " has no leader, so " + effect,
                        "check its log: kubectl -n kube-system logs -l component=" + component));
    }

    /**
     * There is no Lease without leader election. A Lease that appears stale is watched, because of possible clock skew.
     */
    private boolean led(String component) {
        var resource = client.leases().inNamespace(ApiNames.SYSTEM).withName(component);
        var lease = resource.get();
        var renewed = lease == null ? null : lease.getSpec().getRenewTime();
        if (renewed == null || renewed.toInstant().plus(STALE).isAfter(Instant.now())) {
            return true;
        }
        try {
            resource.waitUntilCondition(
                    now -> now == null || !renewed.equals(now.getSpec().getRenewTime()),
                    secondsToWatch(component),
                    TimeUnit.SECONDS);
            return true;
        } catch (KubernetesClientTimeoutException e) {
            return false;
        }
    }

    /** A candidate that has just started waits for the whole duration of the Lease, however old that is. */
    long secondsToWatch(String component) {
        var pods = client.pods()
                .inNamespace(ApiNames.SYSTEM)
                .withLabel("component", component)
                .list();
        return pods.getItems().stream()
                .flatMap(pod -> PodDiagnosis.lastStart(pod).stream())
                .map(started ->
                        Duration.between(Instant.now(), Instant.parse(started).plus(STALE)))
                .mapToLong(left -> Math.min(left.toSeconds(), STALE.toSeconds()))
                .reduce(RENEWED_SECONDS, Math::max);
    }
}
