package dev.kubeone.steps.cloud;

import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.Difference;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.Subject;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.secrets.CloudCredentials;
import dev.kubeone.steps.step.ClusterStep;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.StepContext;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Stores the cloud provider's credentials and configuration for a user-managed cloud controller manager. */
@Does("store cloud provider credentials in the cluster")
public final class PublishCredentials implements ClusterStep<PublishCredentials.Inputs> {
    /** Recorded instead of a digest. Secret contents are compared but never recorded. */
    private static final String THERE = "there";

    /** Contains only secret references. */
    public record Inputs(Optional<String> credentials, Optional<String> cloudConfig) {}

    @Override
    public Optional<PlannedStep> needed(ClusterView view) {
        var references = view.credentials();
        var api = view.facts().api();
        var drift = api.driftOf(CloudCredentials.ADDON);
        var applied = api.applied().containsKey(CloudCredentials.ADDON);
        if (references.isEmpty() || (applied && drift.isEmpty())) {
            return Optional.empty();
        }
        return Need.of(this, applied ? drift : List.of(Difference.because("the Secrets do not exist yet")))
                .about(Subject.component(CloudCredentials.ADDON))
                .inputs(new Inputs(
                        Optional.ofNullable(references.get(CloudCredentials.CREDENTIALS)),
                        Optional.ofNullable(references.get(CloudCredentials.CLOUD_CONFIG))))
                .timeoutSeconds(300)
                .attempts(6)
                .skippable()
                .planned();
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        var references = new TreeMap<String, String>();
        inputs.credentials().ifPresent(reference -> references.put(CloudCredentials.CREDENTIALS, reference));
        inputs.cloudConfig().ifPresent(reference -> references.put(CloudCredentials.CLOUD_CONFIG, reference));
        var objects = CloudCredentials.objects(references, context.secrets());
        try (var api = context.api()) {
            var changed = api.objects().apply(objects);
            api.applied().add(CloudCredentials.ADDON, THERE);
            return new StepResult(changed > 0, changed + " secrets written", 0);
        } catch (OperatorException e) {
            throw CloudCredentials.withoutValues(e);
        }
    }
}
