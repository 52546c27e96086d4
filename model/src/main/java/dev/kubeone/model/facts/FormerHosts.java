package dev.kubeone.model.facts;

import dev.kubeone.model.manifest.HostConfig;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The hosts that earlier runs of a cluster had in their manifests, and that the current manifest lacks.
 *
 * @param hosts all of them, with their SSH settings; the most reliable entry of a host is first
 * @param controlPlanes those that were control planes when a run last found the cluster
 * @param added the display names of the manifest's hosts that that run did not have
 * @param facts of the control planes, in their order; empty unless the manifest has no control plane of the cluster
 */
public record FormerHosts(
        List<HostConfig> hosts, List<HostConfig> controlPlanes, List<String> added, List<HostFacts> facts) {

    public static final FormerHosts NONE = new FormerHosts(List.of(), List.of(), List.of(), List.of());

    public FormerHosts {
        hosts = List.copyOf(hosts);
        controlPlanes = List.copyOf(controlPlanes);
        added = List.copyOf(added);
        facts = List.copyOf(facts);
    }

    public FormerHosts observed(List<HostFacts> seen) {
        return new FormerHosts(hosts, controlPlanes, added, seen);
    }

    /** Returns the control planes that are still nodes of the cluster, whether or not they work. */
    public List<HostConfig> running(String cluster) {
        return matching(
                host -> host.cluster().kubeletConf() && host.cluster().owner().equals(cluster));
    }

    /** Returns the control planes through which the cluster's API can be reached. */
    public List<HostConfig> serving(String cluster) {
        return matching(host -> host.cluster().serves(cluster));
    }

    public Optional<HostFacts> factsOf(HostConfig controlPlane) {
        return facts.isEmpty() || !controlPlanes.contains(controlPlane)
                ? Optional.empty()
                : Optional.of(facts.get(controlPlanes.indexOf(controlPlane)));
    }

    public List<HostConfig> unreachable() {
        return matching(host -> !host.reachable());
    }

    private List<HostConfig> matching(Predicate<HostFacts> which) {
        return IntStream.range(0, facts.size())
                .filter(n -> which.test(facts.get(n)))
                .mapToObj(controlPlanes::get)
                .toList();
    }
}
