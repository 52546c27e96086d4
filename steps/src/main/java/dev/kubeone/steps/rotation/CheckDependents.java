package dev.kubeone.steps.rotation;

import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.plan.Problem;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.Step;
import dev.kubeone.steps.step.StepContext;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Parks a rotation while objects in the cluster depend on the credential that its next step stops using. */
@Does(value = "check what depends on the credential", gate = true)
public final class CheckDependents implements Step<CheckDependents.Inputs> {
    /** Kubernetes clients read their token file again after a minute. */
    private static final Duration TOKEN_CACHE = Duration.ofSeconds(75);

    /** @param forced whether dependents are only reported */
    public record Inputs(Dependents.Before step, List<String> nodes, boolean forced) {}

    public Optional<PlannedStep> planned(ClusterView view, Dependents.Before step, boolean forced) {
        return Need.of(this, "the next steps would lock it out")
                .inputs(new Inputs(
                        step, view.hosts().stream().map(HostView::nodeName).toList(), forced))
                .attempts(3)
                .skippable()
                .interruptible()
                .planned();
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        if (inputs.step() == Dependents.Before.KEY_REMOVAL) {
            var signer = CredentialFacts.read(context);
            var time = context.progress().time();
            var until = time.now()
                    .plus(Duration.between(signer.now(), signer.published().plus(TOKEN_CACHE)));
            context.progress()
                    .await(
                            "pods to read their new tokens",
                            TOKEN_CACHE.multipliedBy(2),
                            () -> time.now().isBefore(until)
                                    ? Optional.of("clients cache a token for a minute")
                                    : Optional.empty());
        }
        try (var api = context.api()) {
            var problem = Dependents.read(
                            context::session,
                            context.input().controlPlanes(),
                            api.credentialUsers(),
                            inputs.step(),
                            inputs.nodes(),
                            false)
                    .problem();
            if (problem.isPresent() && !inputs.forced()) {
                throw FailureKind.WAITING_FOR_DECISION.error(
                        "continue the rotation",
                        "",
                        problem.get().why(),
                        problem.get().next() + "; then retry, or skip this step to continue regardless");
            }
            return new StepResult(
                    false,
                    problem.isEmpty() ? "nothing in the cluster depends on it" : "ignored because of --force",
                    0,
                    problem.stream().map(Problem::why).toList());
        }
    }
}
