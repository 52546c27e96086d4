package dev.kubeone.model.stored;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kubeone.model.facts.ApiFacts;
import dev.kubeone.model.facts.CheckFact;
import dev.kubeone.model.facts.ComponentFacts;
import dev.kubeone.model.facts.FormerHosts;
import dev.kubeone.model.facts.HostFacts;
import dev.kubeone.model.facts.RecordFacts;
import dev.kubeone.model.facts.SafetyFacts;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.fields.Defaults;
import dev.kubeone.model.manifest.UpgradePolicy;
import dev.kubeone.model.messages.ApiRequest;
import dev.kubeone.model.messages.FileBundle;
import dev.kubeone.model.messages.NamedFiles;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.plan.BatchPolicy;
import dev.kubeone.model.plan.Blocker;
import dev.kubeone.model.plan.Part;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.model.plan.StepKind;
import dev.kubeone.model.plan.Subject;
import dev.kubeone.model.run.StepStatus;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the JSON of earlier releases means today. A new string, collection or manifest field needs no entry, because it is empty
 * or has its default if it is absent.
 */
final class Upgrades {
    /** The records that an earlier release wrote in another form, or without a value that is not empty. */
    static final Map<Class<?>, Consumer<ObjectNode>> REWRITES = Map.of(
            HostFacts.class,
            host -> Optional.ofNullable(host.remove("foreign")).ifPresent(checks -> host.set("checks", checks)),
            CheckFact.class,
            Upgrades::keyed,
            ApiFacts.class,
            Upgrades::withObjectDrift,
            PlannedStep.class,
            Upgrades::withKindAndSubject,
            StepStatus.class,
            Upgrades::withKindAndSubject,
            Blocker.class,
            blocker -> orElse(blocker, "kind", FailureKind.REFUSED_BY_GUARD),
            ApiRequest.class,
            request -> orElse(request, "kind", RunKind.INSTALL),
            UpgradePolicy.class,
            policy -> policy.putIfAbsent("rebootMinutes", policy.numberNode(UpgradePolicy.DEFAULT.rebootMinutes())));

    /** The values of absent records. */
    private static final Map<Class<?>, Object> NONE = Stream.of(
                    BatchPolicy.NONE,
                    ComponentFacts.NONE,
                    SafetyFacts.Contents.NONE,
                    FileBundle.EMPTY,
                    FormerHosts.NONE,
                    NamedFiles.NONE,
                    Part.NONE,
                    RecordFacts.NONE,
                    RunOptions.NONE,
                    SafetyFacts.NONE)
            .collect(Collectors.toUnmodifiableMap(Object::getClass, none -> none));

    private Upgrades() {}

    static @Nullable Object absent(RecordComponent component) {
        if (Defaults.isNullable(component)) {
            return null;
        }
        return NONE.containsKey(component.getType()) ? NONE.get(component.getType()) : Defaults.absent(component);
    }

    private static void keyed(ObjectNode fact) {
        if (fact.hasNonNull("kind")) {
            fact.put("key", FormerFactKinds.KEYS.get(fact.path("kind").asText()));
            fact.putArray("values")
                    .add(fact.path("what").asText(""))
                    .add(fact.path("detail").asText(""));
            fact.remove(List.of("kind", "what", "detail"));
        }
    }

    /** Drift was a list of sentences for each addon. */
    private static void withObjectDrift(ObjectNode api) {
        api.path("addonDrift")
                .forEachEntry((addon, sentences) -> sentences.forEach(sentence -> api.withObjectProperty("objectDrift")
                        .withArrayProperty(addon)
                        .addObject()
                        .put("is", sentence.asText())));
        api.remove("addonDrift");
    }

    private static void withKindAndSubject(ObjectNode step) {
        orElse(step, "kind", StepKind.usualFor(step.path("name").asText()));
        if (!step.hasNonNull("subject")) {
            var subject = Subject.ofHost(step.path("host").asText());
            step.putObject("subject").put("kind", subject.kind().name()).put("name", subject.name());
        }
    }

    private static void orElse(ObjectNode stored, String field, Enum<?> value) {
        if (!stored.hasNonNull(field)) {
            stored.put(field, value.name());
        }
    }
}
