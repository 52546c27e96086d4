package dev.kubeone.model.record;

import dev.kubeone.model.manifest.KubeOneCluster;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * What a cluster stores about itself on its control planes. It contains no secret.
 *
 * @param id stays the same through rotations, restores and replacements
 * @param serial rises with each change; of several copies, the one with the highest is valid
 * @param createdAtMs when the install began, or 0 if the cluster is older than its record
 * @param hosts those of the last successful run
 * @param applied newest first, with one entry for each digest
 * @param recipients the public keys for which backups are encrypted
 */
@RecordBuilder
public record ClusterRecord(
        String id,
        long serial,
        long createdAtMs,
        List<Member> hosts,
        List<Application> applied,
        List<String> recipients) {
    /** The record is part of every observation of a control plane. */
    private static final int MOST_APPLIED = 50;

    /** A host of the cluster. */
    public record Member(String name, String address, boolean controlPlane) {}

    /** A manifest that a run has applied, or has begun to apply. */
    public record Application(String digest, String by, long atMs) {
        public String text() {
            return "by " + by + " at " + Instant.ofEpochSecond(atMs / 1000);
        }
    }

    public ClusterRecord {
        hosts = List.copyOf(hosts);
        applied = List.copyOf(applied);
        recipients = List.copyOf(recipients);
    }

    public static ClusterRecord of(String id, long createdAtMs) {
        return new ClusterRecord(id, 0, createdAtMs, List.of(), List.of(), List.of());
    }

    /** Returns the valid one of several copies. */
    public static Optional<ClusterRecord> newest(Stream<ClusterRecord> copies) {
        return copies.max(Comparator.comparingLong(ClusterRecord::serial));
    }

    /** Whether its install has begun, and no run has succeeded yet. */
    public boolean beingInstalled() {
        return createdAtMs != 0 && hosts.isEmpty();
    }

    public Optional<Application> lastApplied() {
        return applied.stream().findFirst();
    }

    /** Whether the manifest that was applied last has this digest. */
    public boolean isAt(String digest) {
        return lastApplied().filter(last -> last.digest().equals(digest)).isPresent();
    }

    public ClusterRecord withApplied(Application latest) {
        var earlier = applied.stream().filter(each -> !each.digest().equals(latest.digest()));
        return ClusterRecordBuilder.builder(this)
                .applied(Stream.concat(Stream.of(latest), earlier)
                        .limit(MOST_APPLIED)
                        .toList())
                .build();
    }

    public ClusterRecord withHostsOf(KubeOneCluster manifest) {
        var controlPlanes = manifest.controlPlane().hosts();
        return ClusterRecordBuilder.builder(this)
                .hosts(manifest.hosts().stream()
                        .map(host ->
                                new Member(host.displayName(), host.privateAddress(), controlPlanes.contains(host)))
                        .toList())
                .build();
    }

    public ClusterRecord withRecipients(List<String> publicKeys) {
        return ClusterRecordBuilder.builder(this)
                .recipients(publicKeys.stream().distinct().toList())
                .build();
    }

    public ClusterRecord withMoreRecipients(List<String> publicKeys) {
        return withRecipients(
                Stream.concat(recipients.stream(), publicKeys.stream()).toList());
    }

    /** Returns the changed record with the next serial, or this one if nothing changes. */
    public ClusterRecord changed(UnaryOperator<ClusterRecord> change) {
        var next = change.apply(this);
        return next.equals(this)
                ? this
                : ClusterRecordBuilder.builder(next).serial(serial + 1).build();
    }
}
