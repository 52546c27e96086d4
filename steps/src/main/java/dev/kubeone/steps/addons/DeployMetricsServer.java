package dev.kubeone.steps.addons;

import dev.kubeone.model.messages.StepResult;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.Step;
import dev.kubeone.steps.step.StepContext;

/** Runs the metrics-server step in plans of older versions. New plans use {@link ApplyComponent}. */
@Does("deploy metrics-server")
public final class DeployMetricsServer implements Step<AppliedObjects.Inputs> {

    @Override
    public StepResult run(StepContext context, AppliedObjects.Inputs inputs) {
        return AppliedObjects.applyText(context, inputs, "metrics-server");
    }
}
