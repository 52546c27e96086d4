package dev.kubeone.simulation;

import dev.kubeone.catalog.releases.KubernetesVersion;
import dev.kubeone.hosts.Secret;
import dev.kubeone.model.digest.Sha256;
import dev.kubeone.model.facts.ApiFacts;
import dev.kubeone.model.facts.ApiFacts.NodeFacts;
import dev.kubeone.model.facts.ApiFactsNodeFactsBuilder;
import dev.kubeone.model.manifest.Taint;
import dev.kubeone.simulation.HostModel.Membership;
import dev.kubeone.simulation.SimulatedApiState.NodeSettings;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A read-only view of a simulated cluster's current hosts and API state. */
record ClusterModel(SimulatedWorld world, String name) {
    private static final Duration NODE_READY = Duration.ofSeconds(5);
    private static final Duration PODS_READY = Duration.ofSeconds(4);
    private static final Duration STATIC_PODS_READY = Duration.ofSeconds(2);
    private static final Duration PROBE_RUNS = Duration.ofSeconds(1);
    private static final Pattern CLOUD_CONTROLLER = Pattern.compile("cloud-controller-manager|vsphere-cpi");
    private static final Taint UNINITIALIZED =
            new Taint("node.cloudprovider.kubernetes.io/uninitialized", "true", "NoSchedule");
    private static final String CONTROL_PLANE_LABEL = "node-role.kubernetes.io/control-plane";

    record Member(SimulatedHost host, HostModel model, Membership membership) {
        String node() {
            return membership.config().nodeName();
        }
    }

    SimulatedApiState record() {
        return SimulatedApiState.read(world.directory(), name);
    }

    List<Member> members() {
        return world.directory().hostKeys().stream()
                .map(world::host)
                .flatMap(host -> member(host).stream())
                .toList();
    }

    private Optional<Member> member(SimulatedHost host) {
        var model = host.model();
        return model.membership()
                .filter(membership -> membership.cluster().equals(name))
                .map(membership -> new Member(host, model, membership));
    }

    boolean controlPlaneJoinsBeside(SimulatedHost host) {
        var now = world.clock().nowMs();
        return world.directory().hostKeys().stream()
                .filter(key -> !key.equals(host.key()))
                .flatMap(key -> world.host(key).jobs().stream())
                .anyMatch(job -> job.scope().equals(name) && job.name().equals("JoinControlPlane") && !job.over(now));
    }

    boolean accepts(Secret token) {
        return record().tokens().getOrDefault(digest(token), 0L) > world.clock().nowMs();
    }

    static String digest(Secret token) {
        return Sha256.hex(token.reveal().getBytes(StandardCharsets.UTF_8));
    }

    ApiFacts facts() {
        var record = record();
        var members = members();
        var closed = DrainRecord.read(world.directory(), name).closed().keySet();
        return ApiFacts.NONE.toBuilder()
                .reachable(true)
                .version(first(members).model().controlPlaneVersion())
                .nodes(members.stream()
                        .map(member -> node(member, record, closed.contains(member.node())))
                        .toList())
                .etcdMembers(members.stream()
                        .filter(member -> member.model().controlPlane()
                                && whyStaticPodsNotReady(member).isEmpty())
                        .map(Member::node)
                        .sorted()
                        .toList())
                .applied(record.applied())
                .releases(record.releases())
                .components(List.copyOf(record.sets().keySet()))
                .build();
    }

    /** Returns the control plane with the newest version that has been a member the longest. */
    Member first(List<Member> members) {
        return members.stream()
                .filter(member -> member.model().controlPlane())
                .max(Comparator.comparing((Member member) -> KubernetesVersion.parse(
                                        member.model().controlPlaneVersion())
                                .orElseThrow())
                        .thenComparingLong(member -> -member.membership().sinceMs()))
                .orElseThrow(() -> SimulatedApiStore.refused(
                        "reach the Kubernetes API", "the cluster " + name + " has no control plane"));
    }

    Optional<Member> node(String node) {
        // The host with the same name almost always matches, which avoids reading the others.
        var named = world.directory().hostsNamed(node).stream()
                .flatMap(key -> member(world.host(key)).stream())
                .filter(member -> member.node().equals(node))
                .findFirst();
        return named.isPresent()
                ? named
                : members().stream()
                        .filter(member -> member.node().equals(node))
                        .findFirst();
    }

    private NodeFacts node(Member member, SimulatedApiState record, boolean closed) {
        var settings = settings(member, record);
        return ApiFactsNodeFactsBuilder.builder()
                .problem("")
                .name(member.node())
                .ready(ready(member, record))
                .controlPlane(member.model().controlPlane())
                .schedulable(!closed)
                .kubeletVersion(member.model().kubelet())
                .addresses(List.of(member.membership().config().nodeAddress(), member.node()))
                .labels(settings.labels())
                .annotations(settings.annotations())
                .taints(taints(member, settings, record))
                .build();
    }

    private List<Taint> taints(Member member, NodeSettings settings, SimulatedApiState record) {
        var others = settings.taints().stream()
                .filter(taint -> !taint.equals(UNINITIALIZED))
                .toList();
        return member.model().awaitsCloud() && !cloudControllerRuns(record)
                ? Stream.concat(others.stream(), Stream.of(UNINITIALIZED)).toList()
                : others;
    }

    /** Whether a built-in or user-provided pod network is applied. */
    private boolean cloudControllerRuns(SimulatedApiState record) {
        var now = world.clock().nowMs() - world.clock().scaledMs(PODS_READY);
        return record.deployments().entrySet().stream()
                .anyMatch(
                        workload -> CLOUD_CONTROLLER.matcher(workload.getKey()).find() && workload.getValue() <= now);
    }

    /** The stored metadata, or the metadata that the node registered with. */
    NodeSettings settings(Member member, SimulatedApiState record) {
        var set = record.nodes().get(member.node());
        return set != null
                ? set
                : new NodeSettings(
                        labels(member), Map.of(), member.membership().config().taints());
    }

    private static Map<String, String> labels(Member member) {
        var labels = new TreeMap<>(Map.of(
                "kubernetes.io/arch", "amd64", "kubernetes.io/hostname", member.node(), "kubernetes.io/os", "linux"));
        if (member.model().controlPlane()) {
            labels.put(CONTROL_PLANE_LABEL, "");
            labels.put("node.kubernetes.io/exclude-from-external-load-balancers", "");
        }
        return labels;
    }

    boolean ready(Member member, SimulatedApiState record) {
        return readyAtMs(member, record) <= world.clock().nowMs()
                && member.host().reachable();
    }

    /** A node becomes Ready shortly after both it and the pod network exist. */
    private long readyAtMs(Member member, SimulatedApiState record) {
        if (record.podNetworkSinceMs() == 0) {
            return Long.MAX_VALUE;
        }
        return Math.max(member.membership().sinceMs(), record.podNetworkSinceMs())
                + world.clock().scaledMs(NODE_READY);
    }

    Optional<String> whyStaticPodsNotReady(Member member) {
        if (!member.model().controlPlane()) {
            return Optional.of("pod etcd-" + member.node() + " does not exist");
        }
        var ready = member.membership().sinceMs() + world.clock().scaledMs(STATIC_PODS_READY);
        return ready <= world.clock().nowMs() && member.host().reachable()
                ? Optional.empty()
                : Optional.of("pod etcd-" + member.node() + " is not ready");
    }

    /** A Deployment becomes available shortly after it is applied and a node exists. */
    Optional<String> whyNotAvailable(String key) {
        var record = record();
        var members = members();
        var made = key.matches("kube-system/(coredns|kube-proxy)")
                ? Long.valueOf(first(members).membership().sinceMs())
                : record.deployments().get(key);
        if (made == null) {
            return Optional.of("deployment " + key + " does not exist");
        }
        var node = members.stream()
                .filter(member -> ready(member, record))
                .mapToLong(member -> readyAtMs(member, record))
                .min();
        var now = world.clock().nowMs() - world.clock().scaledMs(PODS_READY);
        return node.isPresent() && Math.max(made, node.getAsLong()) <= now
                ? Optional.empty()
                : Optional.of("0 of 1 replicas of " + key.substring(key.indexOf('/') + 1) + " are available");
    }

    boolean probeRuns(String uid) {
        return record().probes().entrySet().stream()
                .filter(probe -> probe.getValue().uid().equals(uid))
                .anyMatch(probe -> whyProbeNotRunning(probe.getKey()).isEmpty());
    }

    Optional<String> whyProbeNotRunning(String node) {
        var record = record();
        var probe = record.probes().get(node);
        if (probe == null) {
            return Optional.of("the pod does not exist");
        }
        var started = probe.sinceMs() + world.clock().scaledMs(PROBE_RUNS);
        var ready = node(node).filter(member -> ready(member, record)).isPresent();
        return ready && started <= world.clock().nowMs()
                ? Optional.empty()
                : Optional.of("the pod is Pending (ContainerCreating)");
    }
}
