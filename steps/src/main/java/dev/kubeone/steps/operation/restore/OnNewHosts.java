package dev.kubeone.steps.operation.restore;

import dev.kubeone.model.pki.Credential;
import dev.kubeone.model.plan.Lane;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.Stage;
import dev.kubeone.steps.etcd.data.RestartNodeAgents;
import dev.kubeone.steps.join.KubeadmInit;
import dev.kubeone.steps.kubeadm.ComponentArguments;
import dev.kubeone.steps.operation.OutlineBuilder;
import dev.kubeone.steps.operation.Sequence;
import dev.kubeone.steps.operation.SequenceSteps;
import dev.kubeone.steps.operation.install.InstallSequence;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.restore.PrepareRestore;
import dev.kubeone.steps.restore.RemoveLostNodes;
import dev.kubeone.steps.restore.RemoveLostPods;
import dev.kubeone.steps.restore.RestorePoint;
import dev.kubeone.steps.restore.UploadSnapshot;
import dev.kubeone.steps.rotation.InstallKeys;
import dev.kubeone.steps.rotation.PublishCa;
import dev.kubeone.steps.sequence.AfterOutage;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Rebuilds a cluster with the steps of an install, in which {@code kubeadm init} starts from the backup's CAs and data.
 * Workers that survived stay nodes.
 */
final class OnNewHosts {

    private final InstallSequence install = new InstallSequence();
    private final SequenceSteps own = new SequenceSteps();
    private final KubeadmInit init = own.add(new KubeadmInit());
    private final UploadSnapshot upload = own.add(new UploadSnapshot());
    private final PrepareRestore prepare = own.add(new PrepareRestore());
    private final RemoveLostNodes lostNodes = own.add(new RemoveLostNodes());
    private final RemoveLostPods lostPods = own.add(new RemoveLostPods());
    private final InstallKeys keys = own.add(new InstallKeys());
    private final PublishCa publish = own.add(new PublishCa());
    private final RestartNodeAgents restart = own.add(new RestartNodeAgents());

    Stream<Step<?>> steps() {
        return Stream.concat(install.steps(), own.stream());
    }

    Sequence.Outline outline(ClusterView view, RestorePoint point) {
        var first = view.toInitialise().orElseThrow();
        var replacement = point.replacement();
        var member = new PrepareRestore.Member(
                first,
                first.nodeName(),
                "https://" + ComponentArguments.inUrl(first.config().privateAddress()) + ":2380");
        var rotation = point.lineage().caRotation();
        var seeded = Stream.of(
                        upload.planned(first, point.backup(), replacement),
                        prepare.planned(view, point, member, List.of(member)),
                        lostNodes.planned(view, first, point),
                        init.seeded(view, first, replacement.work()),
                        lostPods.planned(first, point, point.expected(List.of(member))),
                        rotation.flatMap(set -> keys.planned(view, first, Credential.CA, set, true)),
                        publish.planned(first)
                                .filter(any -> point.lineage().then().cas().size() > 1))
                .flatMap(Optional::stream)
                .toList();
        var initId = Need.id(first.name(), init);
        var ready = List.of(seeded.get(seeded.size() - 1).id());
        var survivors = view.workers().stream()
                .filter(HostView::member)
                .map(host -> new Lane(
                        host.name(), List.of(restart.planned(host).orElseThrow().startingAfter(ready))))
                .toList();

        var plain = install.outline(view);
        var stages = new ArrayList<Stage>();
        for (var stage : plain.stages()) {
            var lanes = new ArrayList<Lane>();
            stage.lanes().forEach(lane -> lanes.add(replaced(lane, initId, seeded)));
            if (!lanes.equals(stage.lanes())) {
                lanes.addAll(survivors);
            }
            stages.add(new Stage(stage.title(), lanes, stage.part()));
        }
        var last = new OutlineBuilder(view);
        AfterOutage.outline(last, "the pods of lost hosts have to be replaced");
        stages.addAll(last.outline().stages());
        return new Sequence.Outline(stages, plain.kept(), plain.findings(), plain.batchPolicy());
    }

    /** Replaces one step by several. The steps that waited for it wait for the last of them. */
    private static Lane replaced(Lane lane, String id, List<PlannedStep> by) {
        var last = by.get(by.size() - 1).id();
        return new Lane(
                lane.title(),
                lane.steps().stream()
                        .flatMap(step -> step.id().equals(id)
                                ? by.stream()
                                : Stream.of(step.startingAfter(step.after().stream()
                                        .map(awaited -> awaited.equals(id) ? last : awaited)
                                        .toList())))
                        .toList());
    }
}
