package dev.kubeone.model.tracking;

import dev.kubeone.model.facts.FormerHosts;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.model.record.ClusterRecord;
import dev.kubeone.model.run.RunState;
import dev.kubeone.model.secret.SudoPasswords;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.HashSet;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a worker knows about the cluster of a name.
 *
 * @param record a copy of the cluster's record; null if it has none yet
 * @param manifest the keyed digest of the last manifest that ran
 * @param hosts every host that a run has had, with its SSH settings; the most reliable entry is first
 * @param controlPlanes those of the last successful run and of each attempt since, newest first
 * @param located the {@linkplain HostConfig#machine machines} of the last successful run
 * @param reset whether a reset has removed the cluster
 */
@RecordBuilder
public record KnownCluster(
        @Nullable ClusterRecord record,
        String manifest,
        List<HostConfig> hosts,
        List<List<HostConfig>> controlPlanes,
        List<String> located,
        boolean reset) {
    public static final KnownCluster NONE = new KnownCluster(null, "", List.of(), List.of(), List.of(), false);

    /** Bounds the hosts that have left, which are kept in case their nodes still have to be removed. */
    private static final int MOST_FORMER = 1000;

    public KnownCluster {
        hosts = SudoPasswords.withoutPrompted(hosts);
        controlPlanes = controlPlanes.stream()
                .map(SudoPasswords::withoutPrompted)
                .filter(hostsOfRun -> !hostsOfRun.isEmpty())
                .distinct()
                .toList();
        located = List.copyOf(located);
    }

    /** Whether the cluster has run, and no reset has removed it. An install that never succeeded does not count. */
    public boolean established() {
        return !reset && (!located.isEmpty() || (record != null && record.createdAtMs() == 0));
    }

    /** Returns the ID that the cluster's hosts must have, or "". */
    public String expectedId() {
        return record != null && established() ? record.id() : "";
    }

    public KnownClusterBuilder toBuilder() {
        return KnownClusterBuilder.builder(this);
    }

    /** After a run that has finished in this state. Drift can be found through other hosts than the cluster's. */
    public KnownCluster after(RunKind kind, KubeOneCluster with, RunState end) {
        if (kind.removesCluster()) {
            return end.failed() ? this : resetBy(with);
        }
        return locates(kind, end) ? locatedBy(with) : attempted(with);
    }

    /** Whether such a run shows that the cluster is on its manifest's hosts. */
    public static boolean locates(RunKind kind, RunState end) {
        return !end.failed() && !kind.removesCluster() && !(kind.repairsDrift() && end == RunState.DRIFT_FOUND);
    }

    /** After a run has begun to change hosts. Its SSH settings may be wrong. */
    public KnownCluster attempted(KubeOneCluster with) {
        var own = SudoPasswords.withoutPrompted(with.controlPlane().hosts());
        return toBuilder()
                .hosts(distinct(Stream.concat(hosts.stream(), with.hosts().stream())))
                .controlPlanes(
                        controlPlanes.contains(own)
                                ? controlPlanes
                                : Stream.concat(Stream.of(own), controlPlanes.stream())
                                        .toList())
                .reset(false)
                .build();
    }

    private KnownCluster locatedBy(KubeOneCluster with) {
        var former = hosts.stream().filter(host -> !with.hasMachine(host)).limit(MOST_FORMER);
        return toBuilder()
                .hosts(distinct(Stream.concat(with.hosts().stream(), former)))
                .controlPlanes(List.of(with.controlPlane().hosts()))
                .located(with.hosts().stream().map(HostConfig::machine).toList())
                .reset(false)
                .build();
    }

    /** A reset of some hosts does not remove the cluster. The last list has the control planes of the last successful run. */
    private KnownCluster resetBy(KubeOneCluster with) {
        var left = controlPlanes.stream()
                .map(hostsOfRun -> missing(with, hostsOfRun.stream()))
                .toList();
        var removed = left.isEmpty() || left.get(left.size() - 1).isEmpty();
        return toBuilder()
                .controlPlanes(left)
                .located(removed ? List.of() : located)
                .reset(reset || removed)
                .build();
    }

    /** Returns the hosts that the manifest lacks. */
    public FormerHosts formerHosts(KubeOneCluster now) {
        var added = now.hosts().stream()
                .filter(host -> !located.isEmpty() && !located.contains(host.machine()))
                .map(HostConfig::displayName)
                .toList();
        return new FormerHosts(
                SudoPasswords.current(missing(now, hosts.stream()), now),
                SudoPasswords.current(missing(now, controlPlanes.stream().flatMap(List::stream)), now),
                added,
                List.of());
    }

    /** Returns a manifest that reaches the cluster while all its control planes are being replaced. */
    public KubeOneCluster reaching(KubeOneCluster now) {
        return now.withMoreControlPlanes(controlPlanes.stream()
                .filter(hostsOfRun -> hostsOfRun.stream().noneMatch(now::hasMachine))
                .flatMap(hostsOfRun -> SudoPasswords.current(hostsOfRun, now).stream())
                .toList());
    }

    private static List<HostConfig> missing(KubeOneCluster manifest, Stream<HostConfig> hosts) {
        var listed = manifest.hosts().stream().map(HostConfig::machine).collect(Collectors.toSet());
        return distinct(hosts.filter(host -> !listed.contains(host.machine())));
    }

    private static List<HostConfig> distinct(Stream<HostConfig> hosts) {
        var seen = new HashSet<String>();
        return hosts.filter(host -> seen.add(host.machine())).toList();
    }
}
