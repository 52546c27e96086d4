package dev.kubeone.model.messages;

import dev.kubeone.model.facts.HostFacts;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.plan.RunKind;
import java.util.List;

/**
 * Requests the Kubernetes API facts, given the host facts.
 *
 * @param hosts empty in a {@link #brief} request
 * @param kind the kind of run, which determines what is observed
 * @param files for a reconcile, the addons to compare the cluster's objects with
 * @param allDifferences whether to report all object differences instead of only the first few
 * @param withoutProbePods whether to omit the probe pods, although the kind of run uses them
 * @param formerControlPlanes used if no control plane of the manifest has the cluster's credentials
 */
public record ApiRequest(
        KubeOneCluster manifest,
        List<HostFacts> hosts,
        RunKind kind,
        FileBundle files,
        boolean allDifferences,
        boolean withoutProbePods,
        List<HostConfig> formerControlPlanes) {

    public ApiRequest {
        formerControlPlanes = List.copyOf(formerControlPlanes);
    }

    /**
     * A request that runs while the hosts are still being observed. It queries the first control plane, and omits probe pods
     * and safety facts. Its result is valid only if all control planes turn out to be healthy members.
     */
    public static ApiRequest brief(KubeOneCluster manifest, RunKind kind, FileBundle files, boolean allDifferences) {
        return new ApiRequest(manifest, List.of(), kind, files, allDifferences, true, List.of());
    }

    /** Whether the facts are to be observed. */
    public boolean needs(RunKind.Facts facts) {
        return kind.needs(facts)
                && switch (facts) {
                    case PROBE_PODS -> !withoutProbePods;
                    case SAFETY -> !hosts.isEmpty();
                    default -> true;
                };
    }

    public ApiRequest with(KubeOneCluster other, FileBundle otherFiles) {
        return new ApiRequest(other, hosts, kind, otherFiles, allDifferences, withoutProbePods, formerControlPlanes);
    }
}
