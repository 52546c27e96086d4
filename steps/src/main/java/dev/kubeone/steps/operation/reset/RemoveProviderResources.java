package dev.kubeone.steps.operation.reset;

import dev.kubeone.model.facts.ProviderResource;
import dev.kubeone.model.facts.ProviderResource.Kind;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.Difference;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.machines.CachedProbe;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.step.ClusterStep;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.StepContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Deletes the volumes or load balancers that the plan lists, and waits until their provider has released them.
 *
 * <p>New ones stay blocked afterwards, because controllers would replace them while the rest of the cluster is removed.
 * A canceled run lifts the block with {@link AllowProviderResources}.
 */
@Does("delete volumes and load balancers")
public final class RemoveProviderResources implements ClusterStep<RemoveProviderResources.Inputs> {
    private static final Duration BLOCK_ENFORCED = Duration.ofMinutes(1);
    private static final Duration BLOCK_LIFETIME = Duration.ofHours(1);
    private static final Duration RELEASED = Duration.ofMinutes(10);
    private static final int NAMED = 3;

    /** @param names the namespace and name of each claim or Service */
    public record Inputs(Kind resourceKind, List<String> names, long limitSeconds) {}

    @Override
    public boolean wanted(ClusterView view) {
        return false;
    }

    @Override
    public Optional<PlannedStep> needed(ClusterView view) {
        return all(view).stream().findFirst();
    }

    @Override
    public List<PlannedStep> all(ClusterView view) {
        return requested(view).stream()
                .flatMap(kind -> planned(view, kind).stream())
                .toList();
    }

    /** Returns the kinds that the user has asked to remove. */
    static List<Kind> requested(ClusterView view) {
        var options = view.options(RunKind.ResetOptions.class);
        return Arrays.stream(Kind.values())
                .filter(kind -> kind == Kind.VOLUME ? options.removeVolumes() : options.removeLbServices())
                .toList();
    }

    static String plural(Kind kind) {
        return kind == Kind.VOLUME ? "volumes" : "load balancers";
    }

    private Optional<PlannedStep> planned(ClusterView view, Kind kind) {
        var resources = view.facts().api().providerResources().stream()
                .filter(resource -> resource.kind() == kind)
                .toList();
        if (resources.isEmpty()) {
            return Optional.empty();
        }
        var names = resources.stream().map(ProviderResource::name).distinct().toList();
        return Need.of(
                        this,
                        resources.stream()
                                .map(resource -> Difference.unwanted(resource.text()))
                                .toList())
                .title("delete " + plural(kind))
                .inputs(new Inputs(kind, names, RELEASED.toSeconds()))
                .timeoutSeconds((int) RELEASED.plus(BLOCK_ENFORCED).toSeconds() + 120)
                .attempts(1)
                .skippable()
                .interruptible()
                .after(plural(kind))
                .planned()
                .map(step -> step.toBuilder()
                        .reason(resources.size() + " would otherwise remain at the provider")
                        .build());
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        var kind = inputs.resourceKind();
        context.progress().await("new " + plural(kind) + " to be blocked", BLOCK_ENFORCED, () -> block(context, kind));
        var deleted = new HashSet<String>();
        var probe = new CachedProbe(context.progress().time(), () -> delete(context, inputs, deleted));
        context.progress()
                .await(plural(kind) + " to be deleted", Duration.ofSeconds(inputs.limitSeconds()), probe::check);
        return new StepResult(
                !deleted.isEmpty(), deleted.isEmpty() ? "already deleted" : deleted.size() + " deleted", 0);
    }

    private static Optional<String> block(StepContext context, Kind kind) {
        try (var api = context.api()) {
            var enforced = api.providerResources().blocked(kind);
            api.providerResources().block(kind, BLOCK_LIFETIME);
            return enforced ? Optional.empty() : Optional.of("the API server has not loaded the admission policy");
        }
    }

    /** Returns what is left. Deletes on every call, because a pod may be scheduled while its claim is deleted. */
    private Optional<String> delete(StepContext context, Inputs inputs, Set<String> deleted) {
        try (var api = context.api()) {
            var resources = api.providerResources();
            var planned = Set.copyOf(inputs.names());
            var present = resources.list(inputs.resourceKind());
            var left = new ArrayList<String>();
            for (var resource : present) {
                if (planned.contains(resource.name())) {
                    left.add(resource.text() + " " + resources.delete(resource));
                    deleted.add(resource.name());
                }
            }
            if (left.isEmpty() && !present.isEmpty()) {
                throw unplanned(inputs.resourceKind(), present);
            }
            return left.isEmpty() ? Optional.empty() : Optional.of(firstOf(left));
        }
    }

    private static OperatorException unplanned(Kind kind, List<ProviderResource> created) {
        return FailureKind.REFUSED_BY_GUARD.error(
                "delete " + plural(kind),
                "",
                "not deleted because the plan does not list it: "
                        + firstOf(created.stream().map(ProviderResource::text).toList()),
                "delete it with kubectl and retry, skip the step to keep it, or cancel and reset again");
    }

    private static String firstOf(List<String> texts) {
        return texts.stream().limit(NAMED).collect(Collectors.joining("; "))
                + (texts.size() > NAMED ? "; and " + (texts.size() - NAMED) + " more" : "");
    }
}
