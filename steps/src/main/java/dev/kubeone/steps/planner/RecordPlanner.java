package dev.kubeone.steps.planner;

import dev.kubeone.model.backup.Backup;
import dev.kubeone.model.record.RecordPlan;
import dev.kubeone.model.record.RecordPlanBuilder;
import dev.kubeone.steps.adoption.Ownership;
import dev.kubeone.steps.backup.BackupRecipients;
import dev.kubeone.steps.backup.TakeBackup;
import dev.kubeone.steps.operation.Outline;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.record.LockState;
import dev.kubeone.steps.record.ObservedRecord;
import dev.kubeone.steps.record.RecordCheck;
import dev.kubeone.steps.record.Standing;
import dev.kubeone.steps.record.SupersededManifest;
import dev.kubeone.steps.restore.RestorePoint;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Decides what a run has to write to the cluster's record and lock. */
final class RecordPlanner {
    private final ClusterView view;
    private final Standing standing;
    private final ObservedRecord observed;
    private final Optional<Backup> rebuiltFrom;
    private final String id;

    RecordPlanner(ClusterView view, Standing standing) {
        this.view = view;
        this.standing = standing;
        this.observed = new ObservedRecord(view);
        this.rebuiltFrom = RestorePoint.of(view)
                .filter(any -> RestorePoint.inPlace(view).isEmpty())
                .map(RestorePoint::backup);
        this.id = rebuiltFrom.map(this::idAfterRestore).orElseGet(observed::id);
    }

    /** A backup of an earlier release has no ID, and is assumed to be of the cluster that the hosts or the worker know. */
    private String idAfterRestore(Backup backup) {
        var copy = standing.known().record();
        return Stream.of(backup.clusterId(), observed.id(), copy == null ? "" : copy.id())
                .filter(each -> !each.isEmpty())
                .findFirst()
                .orElse("");
    }

    RecordPlan plan(Outline outline) {
        var applies = applies(outline);
        var controlPlanes = usable(Stream.concat(
                view.controlPlanes().stream(), view.leaving().stream().filter(HostView::controlPlane)));
        var unmarked = usable(view.servingHosts().stream()).stream()
                .filter(host -> id.isEmpty()
                        || !RecordCheck.RECORD.marks(host.facts()).idText().equals(id))
                .toList();
        return RecordPlanBuilder.builder()
                .id(id)
                .digest(standing.digest())
                .origin(origin())
                .lock(observed.lock().map(LockState::lock).orElse(null))
                .takesOver(observed.otherRun().isPresent())
                .controlPlanes(names(controlPlanes))
                .unmarked(names(unmarked))
                .applies(applies)
                .outdated(
                        standing.kind().removesCluster()
                                ? !standing.known().reset()
                                : standing.kind().appliesManifest()
                                        && (!unmarked.isEmpty() || !isCurrent(controlPlanes, applies)))
                .recipients(recipients(outline))
                .build();
    }

    /** A key is adopted only by the run that first needs one. */
    private List<String> recipients(Outline outline) {
        var backup = new TakeBackup().name();
        var needed = outline.stages().stream()
                .flatMap(stage -> stage.lanes().stream())
                .flatMap(lane -> lane.steps().stream())
                .anyMatch(step -> step.name().equals(backup));
        if (observed.record().filter(record -> !record.recipients().isEmpty()).isPresent()) {
            return List.of();
        }
        return rebuiltFrom.map(Backup::recipients).orElseGet(() -> needed ? BackupRecipients.of(view) : List.of());
    }

    /** A superseded manifest that is applied only in part stays superseded, or the next run could delete the rest unnoticed. */
    private boolean applies(Outline outline) {
        var kind = standing.kind();
        var whole = kind.appliesManifest() && outline.findings().isEmpty();
        var inPart = (kind.appliesManifest() || kind.repairsDrift())
                && !outline.stages().isEmpty();
        return whole
                || (inPart
                        && SupersededManifest.of(view)
                                .filter(SupersededManifest::isUnaccepted)
                                .isEmpty());
    }

    private RecordPlan.Origin origin() {
        if (Ownership.isForeign(view)) {
            return RecordPlan.Origin.UNMANAGED;
        }
        return observed.creates() ? RecordPlan.Origin.NEW : RecordPlan.Origin.EXISTING;
    }

    /** Whether the control planes and the worker have the record that this run would write. */
    private boolean isCurrent(List<HostView> controlPlanes, boolean applies) {
        var manifest = view.manifest();
        var recipients = manifest.backupRecipients();
        var known = standing.known();
        return observed.record()
                .filter(record -> record.equals(record.withHostsOf(manifest)))
                .filter(record -> !applies || record.isAt(standing.digest()))
                .filter(record -> !applies || recipients.isEmpty() || record.equals(record.withRecipients(recipients)))
                .filter(record -> controlPlanes.stream()
                        .allMatch(host ->
                                RecordCheck.RECORD.marks(host.facts()).record().equals(Optional.of(record))))
                .filter(record -> !standing.unreadable().isEmpty()
                        || (record.equals(known.record())
                                && known.controlPlanes().size() == 1
                                && standing.keepsManifest()))
                .isPresent();
    }

    private List<HostView> usable(Stream<HostView> hosts) {
        return hosts.filter(host -> host.facts().reachable())
                .filter(host -> List.of("", view.manifest().name())
                        .contains(host.facts().cluster().owner()))
                .filter(host -> List.of("", id)
                        .contains(RecordCheck.RECORD.marks(host.facts()).id()))
                .toList();
    }

    private static List<String> names(List<HostView> hosts) {
        return hosts.stream().map(HostView::name).distinct().toList();
    }
}
