package dev.kubeone.steps.record;

import dev.kubeone.model.plan.Blocker;
import dev.kubeone.model.plan.Loss;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.record.ClusterRecord;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Problem;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Keeps a manifest from undoing the one that was applied after it. */
public record SupersededManifest(ClusterView view, Standing standing, ClusterRecord record) {
    /** Unlike a {@code Guard}, it depends on the steps of the plan. */
    public static final String GUARD = "SupersededManifest";

    private static final int NAMED = 3;

    /** Returns empty unless the cluster has a record of an applied manifest. */
    public static Optional<SupersededManifest> of(ClusterView view) {
        return Standing.of(view)
                .flatMap(standing -> new ObservedRecord(view)
                        .record()
                        .filter(record -> !record.applied().isEmpty())
                        .map(record -> new SupersededManifest(view, standing, record)));
    }

    /** Whether the run is a schedule's, and must only report. */
    public boolean isOutdatedSchedule() {
        return standing.requester().scheduled() && (!record.isAt(standing.digest()) || mayHaveOtherSecrets());
    }

    /** A run of another worker that has changed the cluster with the same digest may have changed the value of a secret. */
    private boolean mayHaveOtherSecrets() {
        return !knownToWorker() && SharedDigest.omitsSecrets(view.manifest(), view.bundle());
    }

    private boolean knownToWorker() {
        var copy = standing.known().record();
        return copy != null && copy.applied().contains(last());
    }

    /** Whether the manifest was applied before the last one, and the request does not accept the loss of the later changes. */
    public boolean isUnaccepted() {
        return !view.accepts(Loss.changes)
                && record.applied().stream()
                        .skip(1)
                        .anyMatch(each -> each.digest().equals(standing.digest()));
    }

    public List<Blocker> blockers(List<PlannedStep> steps) {
        if (isOutdatedSchedule() && !steps.isEmpty()) {
            return List.of(Blocker.of(
                    GUARD, "", outdatedSchedule().why(), outdatedSchedule().next()));
        }
        var applies = standing.kind().appliesManifest() || (standing.kind().repairsDrift() && !steps.isEmpty());
        var deleted = applies && isUnaccepted() ? deletions(steps) : List.<String>of();
        return deleted.isEmpty()
                ? List.of()
                : List.of(Blocker.of(
                        GUARD,
                        "",
                        "this manifest was superseded by one that was applied " + last().text()
                                + ", and applying it again deletes "
                                + String.join(", ", deleted.subList(0, Math.min(NAMED, deleted.size())))
                                + (deleted.size() > NAMED ? " and " + (deleted.size() - NAMED) + " more" : ""),
                        "update your copy of the manifest and its files; " + Loss.changes.advice()));
    }

    /** Names who applied last, unless the requester did so through this worker. */
    public Optional<String> note() {
        if (isOutdatedSchedule()) {
            return Optional.of(outdatedSchedule().why() + ", so drift is only reported → "
                    + outdatedSchedule().next());
        }
        return last().by().equals(standing.requester().by()) && knownToWorker()
                ? Optional.empty()
                : Optional.of((record.isAt(standing.digest()) ? "this" : "a different") + " manifest was last applied "
                        + last().text());
    }

    private Problem outdatedSchedule() {
        return record.isAt(standing.digest())
                ? new Problem(
                        "the schedule's secrets may differ from those that were last applied " + last().text(),
                        "with the current secrets, run kubeone-client apply -m FILE")
                : new Problem(
                        "the schedule's manifest is not the one that was last applied " + last().text(),
                        "with the current manifest, run kubeone-client schedule update -m FILE");
    }

    private ClusterRecord.Application last() {
        return record.applied().get(0);
    }

    private List<String> deletions(List<PlannedStep> steps) {
        var named = view.manifest().backupRecipients();
        var recipients = record.recipients().stream()
                .filter(key -> !named.isEmpty() && !named.contains(key))
                .map(key -> "backup recipient " + key);
        return Stream.concat(steps.stream().flatMap(SupersededManifest::deletedBy), recipients)
                .distinct()
                .toList();
    }

    private static Stream<String> deletedBy(PlannedStep step) {
        return switch (step.name()) {
            case "ResetHost" -> Stream.of("host " + step.host());
            case "RemoveMachines" ->
                Stream.of("MachineDeployment " + step.subject().name());
            default -> step.differences().stream().flatMap(difference -> difference.deleted().stream());
        };
    }
}
