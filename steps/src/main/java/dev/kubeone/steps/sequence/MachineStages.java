package dev.kubeone.steps.sequence;

import dev.kubeone.model.plan.Difference;
import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.model.plan.Finding;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.Subject;
import dev.kubeone.steps.index.FeatureIndex;
import dev.kubeone.steps.machines.MachineScope;
import dev.kubeone.steps.machines.RemoveMachines;
import dev.kubeone.steps.machines.WantedMachines;
import dev.kubeone.steps.operation.OutlineBuilder;
import dev.kubeone.steps.operation.Phase;
import dev.kubeone.steps.plan.ClusterView;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Plans the stages for provisioned machines. Existing MachineDeployments roll out one at a time. New ones cause no
 * disruption and are created in parallel.
 */
public final class MachineStages {
    private final ClusterView view;
    private final OutlineBuilder outline;

    private MachineStages(ClusterView view, OutlineBuilder outline) {
        this.view = view;
        this.outline = outline;
    }

    public static Phase rollOutMachines() {
        return Phase.of((view, outline) -> new MachineStages(view, outline).outline())
                .when(view ->
                        view.toInitialise().isPresent() || view.facts().api().reachable());
    }

    private void outline() {
        var steps = steps();
        if (!view.fixes(DriftKind.machines)) {
            steps.values().forEach(pool -> found(pool.get(0)));
        } else {
            roll(steps);
        }
        if (new MachineScope(view).followsManifest()) {
            others();
        }
    }

    /** Groups the steps by subject, in manifest order. */
    private Map<Subject, List<PlannedStep>> steps() {
        for (var step : FeatureIndex.onMachines()) {
            if (step.wanted(view) && step.all(view).isEmpty()) {
                outline.kept(PlannedStep.CLUSTER, step.title());
            }
        }
        return FeatureIndex.onMachines().stream()
                .flatMap(step -> step.all(view).stream())
                .collect(Collectors.groupingBy(PlannedStep::subject, LinkedHashMap::new, Collectors.toList()));
    }

    private void roll(Map<Subject, List<PlannedStep>> steps) {
        var stage = outline.stage("Roll out machines");
        var oneByOne = stage.lane("MachineDeployments, one by one");
        steps.forEach((pool, all) -> {
            var exists = view.facts().api().machineDeployment(pool.name()).isPresent();
            (exists ? oneByOne : stage.lane(pool.name())).add(all);
        });
    }

    /** Reports MachineDeployments that were removed from the manifest or are unmanaged. */
    private void others() {
        if (!view.removesHosts()) {
            RemoveMachines.left(view)
                    .forEach(facts -> found(
                            facts.name() + "/left",
                            "MachineDeployment " + facts.name() + " is no longer in the manifest but still has "
                                    + facts.machines() + " machines",
                            "add it to the manifest again, or remove it with kubeone-client apply --remove-hosts"));
        }
        foreign();
    }

    /** Unmanaged machines are not upgraded and eventually exceed the supported version skew. */
    private void foreign() {
        var wanted = WantedMachines.of(view.manifest());
        view.facts().api().machineDeployments().stream()
                .filter(facts -> !facts.ours() && wanted.find(facts.name()).isEmpty())
                .filter(facts -> !facts.kubelet().equals(view.version()))
                .forEach(facts -> found(
                        facts.name() + "/version",
                        "MachineDeployment " + facts.name() + " is unmanaged and remains at v" + facts.kubelet(),
                        "update its spec.template.spec.versions.kubelet, or add it to the manifest"));
    }

    private void found(PlannedStep step) {
        outline.found(Finding.of(
                step.id(),
                DriftKind.machines,
                step.host(),
                step.why(),
                step.title(),
                FindingTimes.since(view, step.id())));
    }

    private void found(String what, String sentence, String next) {
        var id = "machines/" + what;
        outline.found(Finding.of(
                id,
                DriftKind.machines,
                PlannedStep.CLUSTER,
                List.of(Difference.because(sentence)),
                next,
                FindingTimes.since(view, id)));
    }
}
