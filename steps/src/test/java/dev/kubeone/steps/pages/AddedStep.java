package dev.kubeone.steps.pages;

import dev.kubeone.model.facts.HostFacts;
import dev.kubeone.steps.Example;
import dev.kubeone.steps.index.FeatureIndex;
import dev.kubeone.steps.operation.install.InstallOperation;
import dev.kubeone.steps.planner.Steps;
import dev.kubeone.steps.step.ScriptStep;
import dev.kubeone.steps.step.StepContract;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Function;

/** Runs in a scratch copy that adds the KeepTime step, and reports its contract and a plan for skewed clocks. */
public final class AddedStep implements Function<Path, Map<String, String>> {
    private static final String NAME = "KeepTime";

    @Override
    public Map<String, String> apply(Path sources) {
        var step = Steps.named(NAME);
        var contract = new StepContract(sources);
        var manifest = Example.manifest();
        var view = Example.wanted(manifest, Example.facts(manifest, AddedStep::late));
        var planned = new InstallOperation()
                .outline(view).stages().stream()
                        .flatMap(stage -> stage.lanes().stream())
                        .flatMap(lane -> lane.steps().stream())
                        .filter(each -> each.id().equals("cp-1/" + NAME))
                        .findFirst()
                        .orElseThrow();
        return Map.of(
                "missing", contract.missing(step).toString(),
                "unread", contract.unread(step).toString(),
                "variants", contract.variants((ScriptStep<?>) step).toString(),
                "steps",
                        String.valueOf(FeatureIndex.steps().stream()
                                .filter(each -> each.name().equals(NAME))
                                .count()),
                "title", planned.title(),
                "reason", planned.reason(),
                "inputs", planned.inputs().toString(),
                "script", ((ScriptStep<?>) step).script("debian").text());
    }

    private static HostFacts late(HostFacts facts) {
        return Example.with(facts, facts.machine().toBuilder().clockSkewMs(2000).build());
    }
}
