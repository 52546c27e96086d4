package dev.kubeone.steps.services;

import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.Subject;
import dev.kubeone.steps.kubeadm.KubeProxyDocument;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.step.ClusterStep;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.StepContext;
import java.util.Map;
import java.util.Optional;

/** Applies the manifest's kube-proxy settings to an existing cluster. In a new cluster, kubeadm applies them. */
public final class ConfigureKubeProxy implements ClusterStep<ConfigureKubeProxy.Inputs> {
    /** The name under which its differences are reported. */
    public static final String NAME = "kube-proxy";

    public record Inputs(Map<String, Object> configuration) {}

    @Override
    public String title() {
        return "configure kube-proxy";
    }

    @Override
    public Optional<PlannedStep> needed(ClusterView view) {
        var differences = view.facts().api().driftOf(NAME);
        return differences.isEmpty()
                ? Optional.empty()
                : Need.of(this, differences)
                        .about(Subject.component(NAME))
                        .inputs(new Inputs(KubeProxyDocument.stated(view.manifest())))
                        .timeoutSeconds(180)
                        .attempts(5)
                        .skippable()
                        .planned();
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        try (var api = context.api()) {
            var changed = api.kubeadmAddons().configureKubeProxy(inputs.configuration());
            return new StepResult(
                    changed, changed ? "configured; its pods are replaced node by node" : "up to date", 0);
        }
    }
}
