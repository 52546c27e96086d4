package dev.kubeone.steps.network;

import static dev.kubeone.steps.etcd.EtcdCheck.ETCD;
import static dev.kubeone.steps.kubelet.KubeletCheck.KUBELET;

import dev.kubeone.catalog.releases.KubernetesReleases;
import dev.kubeone.catalog.releases.KubernetesVersion;
import dev.kubeone.hosts.Command;
import dev.kubeone.hosts.HostException;
import dev.kubeone.hosts.Hosts;
import dev.kubeone.model.facts.ApiFacts.NodeFacts;
import dev.kubeone.model.facts.Symptom;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.ApiRequest;
import dev.kubeone.model.plan.Finding;
import dev.kubeone.steps.firewall.ConnectionObserver;
import dev.kubeone.steps.hosts.HostAddresses;
import dev.kubeone.steps.kubernetes.ClusterApi;
import dev.kubeone.steps.kubernetes.pods.ProbeSet;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.step.Parallel;
import dev.kubeone.steps.step.ScriptReport;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tests the cluster end to end: a new pod starts on each node and reaches the API, DNS, pods on other nodes and a new
 * Service. This detects a node that is Ready but unusable, whatever the cause. See decision 27.
 */
public record PodObserver(Hosts hosts) {
    private static final String SYSTEM = "kube-system";
    private static final String SCRIPT = Script.file("network/pod.sh")
            .with("firewall/forwarding.sh", "network/in-pod.sh")
            .text();
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final int MOST_AT_ONCE = 100;
    /** Limits the size of the facts, which are stored in histories. */
    private static final int MOST = 20;

    /** A failure of the probe pod on a node. */
    private record Fault(String node, String why, String next) {}

    /**
     * Skips nodes that are cordoned or not Ready. On nodes without a host in the manifest, only pod startup is checked.
     */
    public List<Symptom> observe(ClusterApi api, List<NodeFacts> nodes, ApiRequest request) {
        // A node stays Ready for a while after its kubelet exits. The host observation already reports that.
        var stopped = request.hosts().stream()
                .filter(host -> KUBELET.of(host).failure().isPresent())
                .map(host -> host.cluster().nodeName())
                .toList();
        var usable = nodes.stream()
                .filter(node -> node.ready() && node.schedulable() && !stopped.contains(node.name()))
                .map(NodeFacts::name)
                .toList();
        // With an alarm etcd is read-only, which a guard reports.
        var alarm =
                request.hosts().stream().anyMatch(host -> ETCD.of(host).alarm().isPresent());
        if (usable.isEmpty() || alarm) {
            return List.of();
        }
        try (var probes = api.probes().startOn(usable, image(request.manifest(), nodes))) {
            if (!probes.refusal().isEmpty()) {
                return List.of(new Symptom(
                        Finding.PROBE,
                        "the API server rejects a new pod or Service in kube-system: " + probes.refusal(),
                        "fix the reported error; exempt kube-system from the quota, policy or webhook"));
            }
            var notStarted = probes.failed().entrySet().stream()
                    .map(pod -> new Fault(
                            pod.getKey(),
                            "a new pod does not start: " + pod.getValue(),
                            "fix the error on the host; for details, run journalctl -u containerd -u kubelet"));
            return together(Stream.concat(notStarted, network(api, probes, request).stream()));
        } catch (OperatorException e) {
            // A read-only API still serves reads, which guards need to report the cause.
            return List.of(
                    new Symptom(
                            Finding.PROBE,
                            "could not check that new pods start: "
                                    + e.failure().why(),
                            "check that the API servers and etcd accept writes; their logs are under /var/log/pods on the control planes"));
        }
    }

    /** Offline hosts get the pause image of a new release only from the upgrade that is being planned. */
    public static String image(KubeOneCluster manifest, List<NodeFacts> nodes) {
        var wanted = manifest.containerRuntime().containerd().sandboxImage();
        var releases = KubernetesReleases.bundled();
        var registry = manifest.registryConfiguration().overwriteRegistry();
        if (!manifest.packageSources().bundled()
                || !wanted.equals(releases.pauseImage(manifest.versions().kubernetes(), registry))) {
            return wanted;
        }
        return nodes.stream()
                .flatMap(node -> KubernetesVersion.parse(node.kubeletVersion()).stream())
                .min(Comparator.naturalOrder())
                .map(KubernetesVersion::toString)
                .filter(version -> releases.of(version).isPresent())
                .map(version -> releases.pauseImage(version, registry))
                .orElse(wanted);
    }

    private List<Fault> network(ClusterApi api, ProbeSet probes, ApiRequest request) {
        if (probes.service().isEmpty()) {
            return List.of();
        }
        var common = environment(api, probes, request.manifest());
        var dns = api.services().podsElsewhere(SYSTEM, "kube-dns", "");
        var configs =
                request.manifest().hosts().stream().collect(Collectors.toMap(HostConfig::displayName, host -> host));
        var asked = request.hosts().stream()
                .filter(host -> probes.running().containsKey(host.cluster().nodeName()))
                .toList();
        try {
            return Parallel.map(MOST_AT_ONCE, asked, host -> {
                        var node = host.cluster().nodeName();
                        var environment = new TreeMap<>(common);
                        environment.put("POD_UID", probes.running().get(node));
                        environment.put(
                                "DNS_ELSEWHERE",
                                dns.stream()
                                        .filter(pod -> !pod.startsWith(node + "="))
                                        .collect(Collectors.joining(" ")));
                        return fromPod(Objects.requireNonNull(configs.get(host.host())), node, environment);
                    })
                    .stream()
                    .flatMap(Optional::stream)
                    .toList();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new HostException(
                    HostException.Kind.UNREACHABLE, "", "the pod network check was interrupted", "retry", e);
        }
    }

    private static Map<String, String> environment(ClusterApi api, ProbeSet probes, KubeOneCluster manifest) {
        var domain = ".svc." + manifest.clusterNetwork().serviceDomainName();
        return Map.of(
                "API_ADDRESS",
                api.services().address("default", "kubernetes"),
                "DNS_ADDRESS",
                api.services().address(SYSTEM, "kube-dns"),
                "DNS_NAME",
                "kubernetes.default" + domain,
                "NEW_ADDRESS",
                api.services().address(SYSTEM, probes.service()),
                "NEW_NAME",
                probes.service() + "." + SYSTEM + domain);
    }

    private Optional<Fault> fromPod(HostConfig host, String node, Map<String, String> environment) {
        try {
            var result = hosts.session(HostAddresses.of(host)).run(new Command("try-pod", SCRIPT, environment, LIMIT));
            return result.succeeded()
                    ? Optional.empty()
                    : Optional.of(ScriptReport.failure("check the pod network", node, result))
                            .map(failure -> new Fault(node, failure.why(), failure.next()));
        } catch (HostException e) {
            return Optional.of(new Fault(node, "the pod network could not be checked: " + e.getMessage(), e.next()));
        }
    }

    /** Groups identical failures on several nodes into one symptom. */
    private static List<Symptom> together(Stream<Fault> faults) {
        return faults
                .sorted(Comparator.comparing(Fault::node))
                .collect(Collectors.groupingBy(Fault::why, LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .limit(MOST)
                .map(same -> new Symptom(
                        Finding.PROBE + "/" + same.get(0).node(),
                        "on "
                                + ConnectionObserver.some(
                                        same.stream().map(Fault::node).toList()) + " "
                                + same.get(0).why(),
                        same.get(0).next()))
                .toList();
    }
}
