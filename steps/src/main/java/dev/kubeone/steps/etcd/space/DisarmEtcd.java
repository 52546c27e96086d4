package dev.kubeone.steps.etcd.space;

import dev.kubeone.model.etcd.EtcdAlarm;
import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.step.ClusterStep;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.StepContext;
import java.util.Optional;
import java.util.stream.Collectors;

/** Disarms the NOSPACE alarms once the database is below its quota. Never disarms a CORRUPT alarm. */
@Does("disarm the NOSPACE alarm")
public final class DisarmEtcd implements ClusterStep<DisarmEtcd.Inputs> {

    public record Inputs() {}

    @Override
    public Optional<PlannedStep> needed(ClusterView view) {
        return EtcdQuota.exceeded(view)
                ? Need.of(this, "etcd rejects writes until the alarm is disarmed")
                        .timeoutSeconds(300)
                        .planned()
                : Optional.empty();
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        var etcd = EtcdMaintainer.of(context);
        if (!etcd.outOfSpace()) {
            return new StepResult(false, "no NOSPACE alarm", 0);
        }
        var alarms = etcd.disarm("", false).alarms();
        return new StepResult(
                !alarms.isEmpty(),
                "disarmed " + alarms.stream().map(EtcdAlarm::sentence).collect(Collectors.joining(", ")),
                0);
    }
}
