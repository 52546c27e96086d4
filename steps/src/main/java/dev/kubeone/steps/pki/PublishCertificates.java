package dev.kubeone.steps.pki;

import dev.kubeone.manifests.templates.TemplateData;
import dev.kubeone.model.messages.NamedFiles;
import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.Count;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.Subject;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.render.ConfigMaps;
import dev.kubeone.steps.step.Applied;
import dev.kubeone.steps.step.ClusterStep;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.StepContext;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Publishes the CA bundle as a ConfigMap in kube-system for pods to mount. */
@Does("publish the CA bundle")
public final class PublishCertificates implements ClusterStep<PublishCertificates.Inputs> {
    /** The name of the ConfigMap and of its entry in the record of applied objects. */
    private static final String NAME = "ca-bundle";

    private static final String KEY = "ca-bundle.pem";

    public record Inputs(String digest, String caBundle) {}

    @Override
    public Optional<PlannedStep> needed(ClusterView view) {
        var certificates = TrustedCertificates.of(view.manifest(), view.files());
        var applied = view.facts().api().applied().getOrDefault(NAME, "");
        // A bundle that is removed from the manifest is emptied, not deleted, so that pods that mount it keep working.
        var digest = certificates.none() && !applied.isEmpty() ? "none" : digest(certificates, view);
        if (digest.equals(applied)) {
            return Optional.empty();
        }
        return Need.of(this, Applied.differences("the CA bundle", applied, digest, List.of()))
                .about(Subject.component(NAME))
                .inputs(new Inputs(digest, certificates.content()))
                .timeoutSeconds(300)
                .attempts(6)
                .skippable()
                .planned();
    }

    /** Addons need the second file name, so with addons a bundle that an earlier version published is not current. */
    private static String digest(TrustedCertificates certificates, ClusterView view) {
        return certificates.none() || view.manifest().addons().path().isEmpty()
                ? certificates.digest()
                : NamedFiles.digest(certificates.digest() + TemplateData.BUNDLE_FILE);
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        try (var api = context.api()) {
            var files = Map.of(KEY, inputs.caBundle(), TemplateData.BUNDLE_FILE, inputs.caBundle());
            var changed = api.objects().apply(List.of(ConfigMaps.inKubeSystem(NAME, files)));
            api.applied().add(NAME, inputs.digest());
            return new StepResult(changed > 0, Count.of(changed, "object") + " applied", 0);
        }
    }
}
