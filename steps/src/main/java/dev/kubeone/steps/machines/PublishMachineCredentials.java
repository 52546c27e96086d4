package dev.kubeone.steps.machines;

import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.Difference;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.Subject;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.secrets.CloudCredentials;
import dev.kubeone.steps.secrets.MachineCredentials;
import dev.kubeone.steps.step.ClusterStep;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.StepContext;
import java.util.List;
import java.util.Optional;

/** Stores the credentials for provisioning machines and pulling their images. */
@Does("store machine-controller credentials in the cluster")
public final class PublishMachineCredentials implements ClusterStep<PublishMachineCredentials.Inputs> {
    /** Contains only secret references. */
    public record Inputs(Optional<String> provider, Optional<String> registries) {}

    /** These workloads read the credentials at startup. */
    private static final List<String> READERS = List.of(
            "Deployment/machine-controller",
            "Deployment/machine-controller-webhook",
            "Deployment/operating-system-manager");

    @Override
    public boolean wanted(ClusterView view) {
        var inputs = inputs(view);
        return inputs.provider().isPresent() || inputs.registries().isPresent();
    }

    @Override
    public Optional<PlannedStep> needed(ClusterView view) {
        var api = view.facts().api();
        var drift = api.driftOf(MachineCredentials.ADDON);
        var applied = api.applied().containsKey(MachineCredentials.ADDON);
        if (!wanted(view) || (applied && drift.isEmpty())) {
            return Optional.empty();
        }
        return Need.of(this, applied ? drift : List.of(Difference.because("the Secrets do not exist yet")))
                .about(Subject.component(MachineCredentials.ADDON))
                .inputs(inputs(view))
                .timeoutSeconds(300)
                .attempts(6)
                .skippable()
                .planned();
    }

    private static Inputs inputs(ClusterView view) {
        return new Inputs(
                MachineCredentials.ofProvider(view.manifest(), view.bundle()),
                MachineCredentials.ofRegistries(view.manifest()));
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        var objects = MachineCredentials.objects(inputs.provider(), inputs.registries(), context.secrets());
        try (var api = context.api()) {
            var changed = api.objects().apply(objects);
            if (changed > 0) {
                READERS.forEach(reader -> api.workloads().restart("kube-system", reader));
            }
            api.applied().add(MachineCredentials.ADDON, "there");
            return new StepResult(changed > 0, changed + " secrets written", 0);
        } catch (OperatorException e) {
            throw CloudCredentials.withoutValues(e);
        }
    }
}
