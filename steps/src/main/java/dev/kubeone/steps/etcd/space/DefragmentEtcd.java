package dev.kubeone.steps.etcd.space;

import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.step.ClusterStep;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.StepContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Defragments the members of a full etcd one at a time. The order is chosen when the step runs, because the leader,
 * which is last, can change after the plan was approved.
 */
@Does("defragment etcd, one member at a time")
public final class DefragmentEtcd implements ClusterStep<DefragmentEtcd.Inputs> {

    public record Inputs() {}

    @Override
    public Optional<PlannedStep> needed(ClusterView view) {
        return EtcdQuota.exceeded(view)
                ? Need.of(this, "only defragmentation shrinks the database files")
                        .timeoutSeconds(3600)
                        .mayInterrupt()
                        .mayBeForced()
                        .planned()
                : Optional.empty();
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        var etcd = EtcdMaintainer.of(context);
        if (!etcd.outOfSpace()) {
            return new StepResult(false, "no NOSPACE alarm", 0);
        }
        // A retry must also reclaim the objects that an operator deleted while the step was parked.
        var unused = etcd.compact();
        var forced = !context.forcedBy().isEmpty();
        var override = "kubeone-client force " + context.input().cluster();
        var done = new ArrayList<String>();
        for (var member : MaintenanceRules.requireHealthyMembers(etcd.status(), title())) {
            done.add(etcd.defragment(member.id(), forced, override).sentence());
        }
        var after = etcd.status();
        MaintenanceRules.requireBelowQuota(after, "free space in etcd");
        var skipped = after.problems();
        return new StepResult(
                true,
                String.join(", ", done),
                0,
                skipped.isEmpty() ? List.of() : List.of("etcd members that were not defragmented: " + skipped));
    }
}
