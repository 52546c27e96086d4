package dev.kubeone.model.facts;

import java.util.List;
import java.util.Optional;

/**
 * All facts observed for one plan.
 *
 * @param hosts one entry per host in manifest order, followed by the hosts to be removed from the cluster
 * @param api the Kubernetes API facts; {@link ApiFacts#NONE} if the cluster does not exist yet
 * @param former looked up only if the plan depends on them
 */
public record ClusterFacts(List<HostFacts> hosts, ApiFacts api, FormerHosts former) {

    public ClusterFacts {
        hosts = List.copyOf(hosts);
    }

    /** Returns a copy with other observations, such as those predicted after a part of a plan. */
    public ClusterFacts with(List<HostFacts> otherHosts, ApiFacts otherApi) {
        return new ClusterFacts(otherHosts, otherApi, former);
    }

    public Optional<HostFacts> host(String displayName) {
        return hosts.stream().filter(facts -> facts.host().equals(displayName)).findFirst();
    }
}
