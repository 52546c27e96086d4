package dev.kubeone.activities.kubernetes;

import dev.kubeone.activities.kubernetes.addons.ReleaseRecords;
import dev.kubeone.activities.kubernetes.api.ApiNames;
import dev.kubeone.activities.kubernetes.api.Pages;
import dev.kubeone.activities.kubernetes.nodes.NodeReading;
import dev.kubeone.activities.kubernetes.objects.ApplySet;
import dev.kubeone.model.facts.ApiFacts;
import dev.kubeone.steps.step.Reads;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads facts from the API. */
record ApiReading(KubernetesClient client) {
    private static final List<String> CONTROL_PLANE =
            List.of("etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler");

    private static final Pattern ENDPOINT = Pattern.compile("(?m)^controlPlaneEndpoint: *[\"']?([^\"'\\s]+)");
    private static final Duration ASKED_AGAIN = Duration.ofSeconds(30);

    ApiFacts facts() {
        // The first request opens the connection, which the others share.
        var version = client.getKubernetesVersion().getGitVersion().replaceFirst("^v", "");
        try (var reads = new Reads()) {
            var nodes = reads.start(
                    () -> Pages.of(client.nodes()).map(NodeReading::node).toList());
            var etcd = reads.start(this::etcdMembers);
            var sets = reads.start(this::sets);
            var releases = reads.start(() -> ReleaseRecords.ofManifests(client));
            var applied = reads.start(() -> configMap(ApiNames.STATE));
            return ApiFacts.NONE.toBuilder()
                    .reachable(true)
                    .version(version)
                    .endpoint(endpoint())
                    .nodes(nodes.get())
                    .etcdMembers(etcd.get())
                    .components(sets.get())
                    .releases(releases.get())
                    .applied(applied.get())
                    .build();
        }
    }

    private List<String> etcdMembers() {
        return Pages.of(client.pods().inNamespace(ApiNames.SYSTEM).withLabel("component", "etcd"))
                .filter(pod -> ready(pod) || (running(pod) && notYetAsked(pod)))
                .map(pod -> pod.getSpec().getNodeName())
                .sorted()
                .toList();
    }

    private List<String> sets() {
        return Pages.of(client.configMaps().inNamespace(ApiNames.SYSTEM).withLabel(ApplySet.NAME_LABEL))
                .map(parent -> parent.getMetadata().getLabels().get(ApplySet.NAME_LABEL))
                .toList();
    }

    /** Returns the data of a ConfigMap in kube-system, which is empty if the ConfigMap does not exist. */
    Map<String, String> configMap(String name) {
        var found =
                client.configMaps().inNamespace(ApiNames.SYSTEM).withName(name).get();
        return found == null || found.getData() == null ? Map.of() : found.getData();
    }

    /** A pattern also finds the endpoint in a configuration that an edit has left unparsable. */
    private String endpoint() {
        var found = ENDPOINT.matcher(configMap("kubeadm-config").getOrDefault("ClusterConfiguration", ""));
        return found.find() ? found.group(1) : "";
    }

    Optional<String> whyStaticPodsNotRunning(String node) {
        for (var component : CONTROL_PLANE) {
            var name = component + "-" + node;
            var pod = client.pods().inNamespace(ApiNames.SYSTEM).withName(name).get();
            if (pod == null) {
                return Optional.of("pod " + name + " does not exist");
            }
            if (!running(pod)) {
                return Optional.of("pod " + name + " is not running");
            }
        }
        return Optional.empty();
    }

    Optional<String> leaseRenewal(String component) {
        var lease =
                client.leases().inNamespace(ApiNames.SYSTEM).withName(component).get();
        return Optional.ofNullable(lease)
                .map(Lease::getSpec)
                .filter(spec -> spec.getHolderIdentity() != null
                        && !spec.getHolderIdentity().isEmpty())
                .map(spec -> spec.getHolderIdentity() + " at " + spec.getRenewTime());
    }

    /**
     * A restarted kubelet reports its pods as not ready until it has probed them again, which takes at least ten
     * seconds.
     */
    private static boolean notYetAsked(Pod pod) {
        var since = Instant.now().minus(ASKED_AGAIN);
        return pod.getStatus().getConditions().stream()
                .filter(condition -> condition.getType().equals("Ready"))
                .map(PodCondition::getLastTransitionTime)
                .anyMatch(changed -> changed != null && Instant.parse(changed).isAfter(since));
    }

    private static boolean ready(Pod pod) {
        return pod.getStatus().getConditions().stream()
                .anyMatch(condition -> condition.getType().equals("Ready")
                        && condition.getStatus().equals("True"));
    }

    private static boolean running(Pod pod) {
        var containers = pod.getStatus().getContainerStatuses();
        return !containers.isEmpty()
                && containers.stream()
                        .allMatch(container -> container.getState() != null
                                && container.getState().getRunning() != null);
    }
}
