package dev.kubeone.steps.record;

import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.record.ClusterRecord;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Reads and writes a cluster's ID and record on its hosts. A host that misses a write gets it from a later run. */
public record HostRecords(MarkFiles files) {
    /** Returns the record of the cluster whose nodes these control planes are. */
    public Optional<ClusterRecord> read(List<HostConfig> controlPlanes) {
        return newest(files.read(controlPlanes));
    }

    /**
     * Changes the record if the cluster has one, and returns the result.
     *
     * @throws OperatorException if no control plane takes the change
     */
    public Optional<ClusterRecord> change(List<HostConfig> controlPlanes, UnaryOperator<ClusterRecord> change) {
        var seen = files.read(controlPlanes);
        if (seen.stream().allMatch(host -> host.marks().isEmpty())) {
            throw MarkFiles.notWritten(seen);
        }
        return newest(seen).map(record -> written(seen, record.changed(change), false));
    }

    /**
     * Changes the record, which is created if the control planes have none with its ID.
     *
     * @param known the record as the worker knows it, or a new one
     * @throws OperatorException if no control plane takes the change
     */
    public ClusterRecord write(
            List<HostConfig> controlPlanes, ClusterRecord known, UnaryOperator<ClusterRecord> change) {
        var seen = files.read(controlPlanes);
        var copies = files.own(seen)
                .flatMap(marks -> marks.record().stream())
                .filter(copy -> copy.id().equals(known.id()));
        var current =
                ClusterRecord.newest(Stream.concat(copies, Stream.of(known))).orElseThrow();
        return written(seen, current.changed(change), true);
    }

    /** Gives hosts the cluster's ID, and returns the failures. */
    public List<Failure> mark(List<HostConfig> hosts, String id) {
        return files
                .replace(files.read(hosts), Marks.ID, marks -> marks.id().isEmpty() ? id : marks.idText(), true)
                .stream()
                .flatMap(host -> Stream.ofNullable(host.problem()))
                .toList();
    }

    private ClusterRecord written(List<MarkFiles.OnHost> seen, ClusterRecord record, boolean create) {
        var text = Marks.text(record);
        var after = files.replace(
                seen,
                Marks.RECORD,
                marks -> marks.id().isEmpty() || marks.id().equals(record.id()) ? text : marks.recordText(),
                create);
        if (files.own(after).noneMatch(marks -> marks.recordText().equals(text))) {
            throw MarkFiles.notWritten(after);
        }
        return record;
    }

    private Optional<ClusterRecord> newest(List<MarkFiles.OnHost> seen) {
        return ClusterRecord.newest(files.own(seen)
                .flatMap(marks -> marks.record().filter(copy -> copy.id().equals(marks.id())).stream()));
    }
}
