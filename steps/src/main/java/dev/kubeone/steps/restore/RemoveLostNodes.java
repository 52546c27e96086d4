package dev.kubeone.steps.restore;

import dev.kubeone.hosts.Command;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Uses;
import dev.kubeone.steps.snapshots.SnapshotObjects;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.ScriptReport;
import dev.kubeone.steps.step.ScriptStep;
import dev.kubeone.steps.step.StepContext;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Deletes the Nodes of lost hosts from the restored data, before the first new control plane starts. */
@Does("delete the Nodes of lost hosts")
@Uses({"etcd/etcd.sh", "etcd/data/scratch.sh", "etcd/data/alarms.sh"})
public final class RemoveLostNodes implements ScriptStep<RemoveLostNodes.Inputs> {

    /** @param lost the Nodes to delete, separated by spaces; plans of earlier releases have only those that survive */
    public record Inputs(String work, String name, List<String> surviving, Optional<String> lost) {}

    public Optional<PlannedStep> planned(ClusterView view, HostView host, RestorePoint point) {
        return Need.of(this, host, "only Nodes of machines and of the manifest's surviving hosts are kept")
                .inputs(new Inputs(
                        point.replacement().work(),
                        host.nodeName(),
                        view.hosts().stream()
                                .filter(HostView::member)
                                .map(HostView::nodeName)
                                .toList(),
                        Optional.of(String.join(" ", new RestoredNodes(view, point).deleted()))))
                .timeoutSeconds(900)
                .attempts(3)
                .planned();
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        var lost = inputs.lost().or(() -> Optional.of(inUploadedSnapshot(context, inputs)));
        return context.runJob(script(""), new Inputs(inputs.work(), inputs.name(), inputs.surviving(), lost));
    }

    private String inUploadedSnapshot(StepContext context, Inputs inputs) {
        var host = context.input().step().host();
        var read = new Command(
                "read-uploaded-snapshot",
                "cat \"$WORK/snapshot.db\"",
                Map.of("WORK", inputs.work()),
                Duration.ofMinutes(10));
        var objects = SnapshotObjects.read(sink -> {
            var result = context.session().stream(read, sink);
            if (!result.succeeded()) {
                throw new OperatorException(ScriptReport.failure(title(), host, result));
            }
        });
        return objects
                .orElseThrow(() -> FailureKind.WAITING_FOR_DECISION.error(
                        title(), host, "the snapshot's format is unknown", "cancel this run and start it again"))
                .nodes()
                .stream()
                .filter(node -> !node.maybeMachine() && !inputs.surviving().contains(node.name()))
                .map(SnapshotObjects.Node::name)
                .collect(Collectors.joining(" "));
    }
}
