package dev.kubeone.steps.record;

import dev.kubeone.model.facts.HostFacts;
import dev.kubeone.model.record.ClusterRecord;
import dev.kubeone.steps.adoption.Ownership;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The ID, record and lock of the cluster on the observed hosts. */
public record ObservedRecord(ClusterView view) {
    /** Returns the cluster's ID, or "" if it has none. A run that installs a cluster never takes the ID of an earlier one. */
    public String id() {
        var expected =
                Standing.of(view).map(standing -> standing.known().expectedId()).orElse("");
        var ofControlPlanes = ids(controlPlanes());
        if (!ofControlPlanes.isEmpty() || creates() || Ownership.isForeign(view)) {
            return ofControlPlanes.contains(expected)
                    ? expected
                    : mostCommon(ofControlPlanes).orElse("");
        }
        return mostCommon(ids(view.facts().hosts().stream())).orElse(expected);
    }

    /** Whether the run initializes a cluster. */
    public boolean creates() {
        return Standing.of(view)
                        .filter(standing -> standing.kind().appliesManifest())
                        .isPresent()
                && view.toInitialise().isPresent()
                && view.controlPlanes().stream().allMatch(host -> host.facts().reachable());
    }

    public Optional<ClusterRecord> record() {
        var id = id();
        return ClusterRecord.newest(own(controlPlanes())
                .flatMap(marks -> marks.record().stream())
                .filter(copy -> copy.id().equals(id)));
    }

    /** Returns the lock of another run, unless that run has finished. */
    public Optional<LockState> otherRun() {
        return Standing.of(view)
                .filter(standing -> !standing.holderFinished())
                .flatMap(standing -> lock().filter(state -> !state.released()
                        && !state.lock().isOf(standing.requester().run())));
    }

    public Optional<LockState> lock() {
        return LockState.of(own(view.facts().hosts().stream()));
    }

    /** Returns the ID of the host's cluster if that has this cluster's name but not its {@link #id}. */
    public Optional<String> otherId(HostFacts host, String id) {
        return ids(Stream.of(host)).stream().filter(other -> !other.equals(id)).findFirst();
    }

    /** The manifest's, those that leave, and those on which the cluster last ran. */
    private Stream<HostFacts> controlPlanes() {
        var listed = Stream.concat(
                view.controlPlanes().stream(), view.leaving().stream().filter(HostView::controlPlane));
        return Stream.concat(listed.map(HostView::facts), view.facts().former().facts().stream());
    }

    private Stream<Marks> own(Stream<HostFacts> hosts) {
        return hosts.map(RecordCheck.RECORD::marks)
                .filter(marks -> marks.owner().isEmpty()
                        || marks.owner().equals(view.manifest().name()));
    }

    private List<String> ids(Stream<HostFacts> hosts) {
        return own(hosts).map(Marks::id).filter(id -> !id.isEmpty()).toList();
    }

    private static Optional<String> mostCommon(List<String> ids) {
        return ids.stream().distinct().max(Comparator.comparingInt(id -> Collections.frequency(ids, id)));
    }
}
