package dev.kubeone.steps.services;

import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.Difference;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.Subject;
import dev.kubeone.steps.kubeadm.KubeProxyDocument;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.step.ClusterStep;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.StepContext;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Applies the manifest's kube-proxy settings to an existing cluster. In a new cluster, kubeadm applies them. Users edit the
 * same configuration, so the applied record says which fields came from the manifest.
 */
@Does("configure kube-proxy")
public final class ConfigureKubeProxy implements ClusterStep<ConfigureKubeProxy.Inputs> {
    /** The name under which its differences are reported, and its key in the applied record. */
    public static final String NAME = "kube-proxy";

    private static final int SECONDS_PER_NODE = 20;

    /**
     * Fields are JSON pointers.
     *
     * @param configuration empty if none of its fields changes
     * @param removed the fields that are in the record, but not in the manifest
     * @param fields the new record; absent if the manifest has none, and in plans of earlier releases
     */
    public record Inputs(Map<String, Object> configuration, Optional<List<String>> removed, Optional<String> fields) {}

    @Override
    public Optional<PlannedStep> needed(ClusterView view) {
        var fields = KubeProxyDocument.fields(view.manifest());
        var recorded = recorded(view);
        var removed = recorded.stream().filter(field -> !fields.contains(field)).toList();
        var differences = Stream.concat(
                        view.facts().api().driftOf(NAME).stream(),
                        removed.stream()
                                .map(field -> Difference.because("kube-proxy's "
                                        + field.substring(1).replace('/', '.') + " returns to its default")))
                .toList();
        var onlyRecords = differences.isEmpty();
        if (onlyRecords && recorded.equals(fields)) {
            return Optional.empty();
        }
        return Need.of(
                        this,
                        onlyRecords
                                ? List.of(Difference.because("its fields from the manifest are not recorded yet"))
                                : differences)
                .about(Subject.component(NAME))
                .inputs(new Inputs(
                        onlyRecords ? Map.of() : configuration(view, differences),
                        Optional.of(removed).filter(any -> !removed.isEmpty()),
                        Optional.of(String.join("\n", fields)).filter(text -> !text.isEmpty())))
                .timeoutSeconds(
                        onlyRecords
                                ? 180
                                : 180
                                        + SECONDS_PER_NODE
                                                * view.facts().api().nodes().size())
                .attempts(5)
                .skippable()
                .planned();
    }

    /** Returns the fields that earlier manifests have set. */
    static List<String> recorded(ClusterView view) {
        return view.facts().api().applied().getOrDefault(NAME, "").lines().toList();
    }

    private static Map<String, Object> configuration(ClusterView view, List<Difference> differences) {
        return differences.stream().anyMatch(each -> each.path().endsWith(KubeProxyDocument.POD_SUBNET))
                ? KubeProxyDocument.withPodSubnet(view.manifest())
                : KubeProxyDocument.stated(view.manifest());
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        var removed = inputs.removed().orElse(List.of());
        try (var api = context.api()) {
            var changed = api.kubeadmAddons().configureKubeProxy(inputs.configuration(), removed);
            var restarts = changed || !inputs.configuration().isEmpty();
            if (restarts) {
                var limit = Duration.ofSeconds(context.input().step().policy().timeoutSeconds() - 30L);
                context.progress()
                        .await(
                                "kube-proxy's pods to be replaced",
                                limit,
                                () -> api.workloads()
                                        .readiness("kube-system", "DaemonSet/" + NAME)
                                        .whyNotReady());
            }
            inputs.fields()
                    .ifPresentOrElse(
                            fields -> api.applied().add(NAME, fields),
                            () -> api.applied().remove(NAME));
            return new StepResult(restarts, restarts ? "configured and restarted" : "up to date", 0);
        }
    }
}
