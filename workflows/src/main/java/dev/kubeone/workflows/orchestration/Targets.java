package dev.kubeone.workflows.orchestration;

import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.StaticWorkers;
import dev.kubeone.model.messages.HostRequest;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.model.plan.PlannedStep;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Resolves the host that a step runs on. */
final class Targets {
    /** A gate follows every batch, so passing it all n workers would write n² hosts to the history. */
    private static final int MOST_SUSPECTS = 20;

    private final KubeOneCluster manifest;
    private final Map<String, HostConfig> byName = new LinkedHashMap<>();
    private final List<HostConfig> controlPlanes = new ArrayList<>();
    private List<HostConfig> leaving = List.of();

    Targets(KubeOneCluster manifest) {
        this.manifest = manifest;
        manifest.hosts().forEach(host -> byName.put(host.displayName(), host));
        var leader = manifest.leader();
        controlPlanes.add(leader);
        manifest.controlPlane().hosts().stream()
                .filter(host -> !host.displayName().equals(leader.displayName()))
                .forEach(controlPlanes::add);
    }

    /** Adds the hosts to be removed, which have steps although they are no longer in the manifest. */
    void leaving(List<HostConfig> hosts) {
        leaving = hosts;
        hosts.forEach(host -> byName.putIfAbsent(host.displayName(), host));
    }

    /** Returns the manifest's control planes, leader first, followed by those that have yet to leave etcd. */
    List<HostConfig> controlPlanes(StepRecords steps) {
        var members = leaving.stream()
                .filter(host -> steps.find(host.displayName() + "/ResetHost")
                        .filter(reset -> !reset.started()
                                && "remove".equals(reset.step().inputs().get("ETCD_MEMBER")))
                        .isPresent());
        return Stream.concat(controlPlanes.stream(), members).toList();
    }

    /** Returns the manifest's control planes, followed by the named hosts that leave. */
    List<HostConfig> controlPlanesAnd(List<String> names) {
        return Stream.concat(
                        controlPlanes.stream(), leaving.stream().filter(host -> names.contains(host.displayName())))
                .toList();
    }

    /** Returns the workers that a failing gate may diagnose, starting with the one that was changed last. */
    List<HostConfig> suspects(List<StepRecord> done) {
        var changedAtMs = new TreeMap<String, Long>();
        done.forEach(step -> changedAtMs.merge(step.step().host(), step.sinceMs(), Math::max));
        return manifest.staticWorkers().hosts().stream()
                .sorted(Comparator.comparingLong(host -> -changedAtMs.getOrDefault(host.displayName(), 0L)))
                .limit(MOST_SUSPECTS)
                .toList();
    }

    /** Returns the step's host. The plan must not have a {@link #problem}. */
    HostConfig of(PlannedStep step) {
        return find(step).orElseThrow();
    }

    private Optional<HostConfig> find(PlannedStep step) {
        return Optional.ofNullable(
                step.host().equals(PlannedStep.CLUSTER) ? controlPlanes.get(0) : byName.get(step.host()));
    }

    /** Returns why the plan cannot be executed on these hosts, or empty if it can. */
    Optional<String> problem(Plan plan) {
        var ids = new TreeSet<String>();
        for (var step : plan.steps().toList()) {
            if (find(step).isEmpty()) {
                return Optional.of("step " + step.id() + " is for a host that is not in the manifest: " + step.host());
            }
            if (!ids.add(step.id())) {
                return Optional.of("two steps of the plan have the id " + step.id());
            }
        }
        return Optional.empty();
    }

    /**
     * Builds the request for one host's facts. Other workers are omitted from the manifest. Otherwise, observing n
     * hosts would write n² hosts to the history and reach the server's limits at about 80 hosts.
     */
    HostRequest observation(HostConfig host) {
        var alone = manifest.staticWorkers().hosts().contains(host) ? List.of(host) : List.<HostConfig>of();
        return new HostRequest(manifest.withHosts(manifest.controlPlane(), new StaticWorkers(alone)), host);
    }
}
