package dev.kubeone.steps.backup;

import dev.kubeone.model.messages.StepResult;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.Step;
import dev.kubeone.steps.step.StepContext;

/** The step that stored plans have in the place of {@link TakeBackup}. */
@Does("take a snapshot of etcd")
public final class SnapshotEtcd implements Step<TakeBackup.Inputs> {

    @Override
    public StepResult run(StepContext context, TakeBackup.Inputs inputs) {
        return new TakeBackup().run(context, inputs);
    }
}
