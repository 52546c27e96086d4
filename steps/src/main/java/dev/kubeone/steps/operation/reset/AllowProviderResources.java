package dev.kubeone.steps.operation.reset;

import dev.kubeone.model.messages.StepResult;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.Step;
import dev.kubeone.steps.step.StepContext;

/** Lifts the block of {@link RemoveProviderResources}. It is in no plan; the workflow runs it after a cancellation. */
@Does("allow new volumes and load balancers")
public final class AllowProviderResources implements Step<AllowProviderResources.Inputs> {

    public record Inputs() {}

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        try (var api = context.api()) {
            var blocked = api.providerResources().unblock();
            return new StepResult(blocked, blocked ? "admission policy deleted" : "nothing was blocked", 0);
        }
    }
}
