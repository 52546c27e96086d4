package dev.kubeone.steps.addons;

import dev.kubeone.catalog.components.ComponentCatalog;
import dev.kubeone.catalog.objects.KubeObject;
import dev.kubeone.catalog.objects.Manifests;
import dev.kubeone.hosts.Redactor;
import dev.kubeone.model.components.DnsCache;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.messages.ObjectSource;
import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.Count;
import dev.kubeone.model.plan.Subject;
import dev.kubeone.steps.addons.objects.AddonDirectory;
import dev.kubeone.steps.addons.objects.Components;
import dev.kubeone.steps.addons.objects.DefaultClasses;
import dev.kubeone.steps.addons.objects.ObjectSet;
import dev.kubeone.steps.addons.objects.ResolvedObjects;
import dev.kubeone.steps.kubernetes.ClusterApi;
import dev.kubeone.steps.kubernetes.ObjectSets.Changes;
import dev.kubeone.steps.kubernetes.Pruned;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.secrets.ResolvedReferences;
import dev.kubeone.steps.secrets.Secrets;
import dev.kubeone.steps.secrets.UserStrings;
import dev.kubeone.steps.step.Applied;
import dev.kubeone.steps.step.ClusterStep;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.StepContext;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Shared logic of steps that apply objects. The plan lists the objects; the worker renders them again and compares the
 * result.
 */
public final class AppliedObjects {
    private AppliedObjects() {}

    /**
     * The step's inputs.
     *
     * @param digest digest of the objects, recorded as applied
     * @param objects the object keys; absent in plans of older versions
     * @param manifests the object text in plans of older versions, which waiting runs continue to use
     * @param folder digest of the addons directory, if the objects are rendered from it
     * @param cloud whether rendering uses the cloud provider credentials, which are then passed to the step
     * @param prunesLater whether {@link RemoveComponents} prunes the sets instead of this step
     * @param deleteData objects that the plan deletes with their user data
     * @param resolved keyed digest of the objects with their parameters resolved; absent if no parameter is a reference,
     *     and in plans of older versions, which were rendered with placeholders
     * @param withoutDnsCache whether the objects are rendered for a cluster that keeps having no DNS cache
     */
    public record Inputs(
            String digest,
            Optional<List<String>> objects,
            Optional<String> manifests,
            Optional<String> folder,
            Optional<Boolean> cloud,
            Optional<Boolean> prunesLater,
            Optional<List<String>> deleteData,
            Optional<String> resolved,
            Optional<Boolean> withoutDnsCache) {}

    /**
     * Returns the step if the objects differ from the last applied ones or have drifted.
     *
     * @param name the key of these sets in the applied record
     */
    static Optional<Need<Inputs>> needed(
            ClusterStep<Inputs> step, String what, String name, List<ObjectSet> sets, ClusterView view) {
        var api = view.facts().api();
        var applied = api.applied().getOrDefault(name, "");
        var prunesLater = sets.stream().anyMatch(ObjectSet::own) && PlannedPruning.deferred(view);
        var pruning = PlannedPruning.of(
                view,
                leftover ->
                        !prunesLater && sets.stream().anyMatch(set -> set.name().equals(leftover.owner())));
        var drift = Stream.concat(
                        sets.stream().flatMap(set -> api.driftOf(set.name()).stream()), pruning.differences().stream())
                .toList();
        var digest = view.objects().isRecordedAs(applied, sets)
                ? applied
                : view.objects().digest(sets);
        if (digest.equals(applied) && drift.isEmpty()) {
            return Optional.empty();
        }
        var folder = sets.stream().anyMatch(set -> readsFolder(set, view))
                ? Optional.of(view.bundle().sha256())
                : Optional.<String>empty();
        return Optional.of(Need.of(step, Applied.differences(what, applied, digest, drift))
                .about(Subject.component(name))
                .inputs(new Inputs(
                        view.objects().digest(sets),
                        Optional.of(keys(sets)),
                        Optional.empty(),
                        folder,
                        sets.stream().anyMatch(set -> ofCloud(set, view)) ? Optional.of(true) : Optional.empty(),
                        prunesLater ? Optional.of(true) : Optional.empty(),
                        pruning.deleteData(),
                        view.objects().code(sets),
                        Optional.of(true)
                                .filter(any -> !view.manifest()
                                        .features()
                                        .nodeLocalDNS()
                                        .equals(view.written().features().nodeLocalDNS()))))
                .timeoutSeconds(300)
                .attempts(6)
                .skippable());
    }

    /** The built-in storage classes depend on the classes in the user's addons. */
    private static boolean readsFolder(ObjectSet set, ClusterView view) {
        return set.own()
                || (DefaultClasses.isBuiltIn(set) && !view.bundle().sha256().isEmpty());
    }

    private static boolean ofCloud(ObjectSet set, ClusterView view) {
        return set.own()
                ? AddonDirectory.readsCloud(view.bundle())
                : ComponentCatalog.bundled()
                        .find(set.name())
                        .filter(component -> !component.reads().isEmpty())
                        .isPresent();
    }

    /** Returns the manifest and files from which the step's objects are rendered. */
    public static ObjectSource source(StepContext context) {
        var source = context.input().source();
        if (source == null) {
            throw new IllegalStateException(context.input().step().id() + " was started without its source");
        }
        return source;
    }

    private static ObjectSource source(StepContext context, Inputs inputs) {
        var source = source(context);
        return inputs.withoutDnsCache().isPresent()
                ? new ObjectSource(DnsCache.without(source.manifest()), source.files())
                : source;
    }

    /**
     * Applies the selected sets with their secrets resolved, and records them as applied.
     *
     * @throws OperatorException of kind MANIFEST if they differ from the plan
     */
    static StepResult apply(StepContext context, Inputs inputs, String name, Predicate<ObjectSet> meant) {
        var source = source(context, inputs);
        if (inputs.folder().isPresent()
                && !inputs.folder().get().equals(source.files().sha256())) {
            throw changed(context);
        }
        var secrets = context.secrets().snapshot();
        return UserStrings.hidden(redactor(context, inputs, secrets), () -> {
            requireAsPlanned(context, inputs, meant, secrets);
            return apply(context, inputs, name, meant, secrets);
        });
    }

    private static void requireAsPlanned(
            StepContext context, Inputs inputs, Predicate<ObjectSet> meant, Secrets secrets) {
        var source = source(context, inputs);
        if (inputs.resolved().isPresent()) {
            var sets = ResolvedObjects.render(context.components(), source.manifest(), source.files(), secrets).stream()
                    .filter(meant)
                    .toList();
            if (!ResolvedObjects.isCode(inputs.resolved().get(), sets, secrets)) {
                throw ResolvedReferences.changed(context.input().step().title());
            }
            return;
        }
        var sets = context.components().of(source.manifest(), source.files()).stream()
                .filter(meant)
                .toList();
        // A plan separates the items of a list by spaces, which the name of a role may contain.
        var planned = inputs.objects().map(keys -> String.join(" ", keys));
        if (!ResolvedObjects.plainDigest(sets).equals(inputs.digest())
                || !planned.equals(Optional.of(String.join(" ", keys(sets))))) {
            throw changed(context);
        }
    }

    private static StepResult apply(
            StepContext context, Inputs inputs, String name, Predicate<ObjectSet> meant, Secrets secrets) {
        var source = source(context, inputs);
        try (var api = context.api()) {
            var given = new Components.Given(
                    secrets, api::certificateAuthority, inputs.cloud().isPresent());
            var opened = context.components().opened(source.manifest(), source.files(), given).stream()
                    .filter(meant)
                    .toList();
            var sets = DefaultClasses.besideCluster(opened, api.objects()::defaultStorageClasses);
            return UserStrings.hidden(
                    redactor(context, inputs, secrets).andWords(UserStrings.in(ObjectSet.ofUser(sets))),
                    () -> apply(api, name, inputs, sets));
        }
    }

    /** @param name the key under which the text of an older plan is recorded */
    static StepResult applyText(StepContext context, Inputs inputs, String name) {
        try (var api = context.api()) {
            var changed = api.objects().apply(Manifests.parse(inputs.manifests().orElseThrow()));
            api.applied().add(name, inputs.digest());
            return result(changed, Pruned.NOTHING);
        }
    }

    private static StepResult apply(ClusterApi api, String name, Inputs inputs, List<ObjectSet> sets) {
        var objects = new LinkedHashMap<String, List<KubeObject>>();
        sets.forEach(set -> objects.put(set.name(), set.objects()));
        var changes = inputs.prunesLater().isPresent()
                ? new Changes(api.sets().apply(objects), Pruned.NOTHING)
                : api.sets().applyAndPrune(objects, PlannedPruning.set(inputs.deleteData()));
        api.applied().add(name, inputs.digest());
        return result(changes.applied(), changes.pruned());
    }

    /** Errors of templates and of the API server may quote the object. */
    private static Redactor redactor(StepContext context, Inputs inputs, Secrets secrets) {
        var source = source(context);
        return Components.redactor(
                source.manifest(), source.files(), secrets, inputs.cloud().isPresent());
    }

    private static StepResult result(int applied, Pruned pruned) {
        var deleted = pruned.deleted() == 0 ? "" : ", " + pruned.deleted() + " deleted";
        return new StepResult(
                applied > 0 || !pruned.equals(Pruned.NOTHING),
                Count.of(applied, "object") + " applied" + deleted + pruned.keptSuffix(),
                0);
    }

    private static List<String> keys(List<ObjectSet> sets) {
        return sets.stream().flatMap(set -> set.keys().stream()).toList();
    }

    public static OperatorException changed(StepContext context) {
        return FailureKind.MANIFEST.error(
                context.input().step().title(),
                "",
                "the objects differ from the plan because the manifest or the worker build changed after planning",
                "cancel the run and start it again to create a new plan");
    }
}
