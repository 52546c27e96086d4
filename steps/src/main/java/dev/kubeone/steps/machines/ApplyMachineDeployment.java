package dev.kubeone.steps.machines;

import dev.kubeone.catalog.objects.KubeObject;
import dev.kubeone.catalog.objects.Manifests;
import dev.kubeone.model.components.WantedComponents;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.Difference;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.Subject;
import dev.kubeone.steps.addons.AppliedObjects;
import dev.kubeone.steps.kubernetes.machines.MachineProvisioner;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.secrets.ResolvedReferences;
import dev.kubeone.steps.step.ClusterStep;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.StepContext;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Applies a MachineDeployment from the manifest. Its controller immediately starts to create or replace machines. */
@Does("apply MachineDeployments")
public final class ApplyMachineDeployment implements ClusterStep<ApplyMachineDeployment.Inputs> {
    private static final Set<String> CONTROLLERS = Set.of("machine-controller", "operating-system-manager");
    private static final Duration CONTROLLERS_READY = Duration.ofMinutes(10);

    /**
     * @param digest digest of the object with unresolved references
     * @param objects the object's key
     * @param resolved keyed digest of the object with its references resolved; absent if it has none, and in plans of
     *     older versions
     */
    public record Inputs(String digest, List<String> objects, Optional<String> resolved) {}

    @Override
    public boolean wanted(ClusterView view) {
        return !new MachineScope(view).applied().isEmpty();
    }

    @Override
    public Optional<PlannedStep> needed(ClusterView view) {
        return all(view).stream().findFirst();
    }

    @Override
    public List<PlannedStep> all(ClusterView view) {
        return new MachineScope(view)
                .applied().stream()
                        .flatMap(object -> planned(object, view).stream())
                        .toList();
    }

    private Optional<PlannedStep> planned(KubeObject object, ClusterView view) {
        var name = object.name();
        var differences = differences(view, name);
        return differences.isEmpty()
                ? Optional.empty()
                : Need.of(this, differences)
                        .about(new Subject(Subject.Kind.MACHINES, name))
                        .title("apply MachineDeployment " + name)
                        .inputs(new Inputs(
                                Manifests.digest(List.of(object)),
                                List.of(object.key()),
                                view.references().secrets().flatMap(secrets -> WantedMachines.code(object, secrets))))
                        .timeoutSeconds((int) CONTROLLERS_READY.toSeconds() + 120)
                        .attempts(6)
                        .skippable()
                        .after(name)
                        .planned();
    }

    /** Returns the differences of a MachineDeployment in the manifest. */
    static List<Difference> differences(ClusterView view, String name) {
        return view.facts()
                .api()
                .machineDeployment(name)
                .map(there -> there.differences())
                .orElse(List.of(Difference.because("it does not exist yet")));
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        var name = context.input().step().subject().name();
        var wanted = planned(context, inputs, name);
        var secrets = context.secrets().snapshot();
        if (inputs.resolved()
                .filter(code -> !secrets.isCode(code, WantedMachines.resolved(wanted, secrets)))
                .isPresent()) {
            throw ResolvedReferences.changed(context.input().step().title());
        }
        if (MachineProvisioner.of(wanted) == MachineProvisioner.MACHINE_CONTROLLER) {
            awaitControllers(context);
        }
        try (var api = context.api()) {
            if (MachineProvisioner.of(wanted) == MachineProvisioner.CLUSTER_API
                    && !api.machines().knowsClusterApi()) {
                throw withoutClusterApi(name);
            }
            var there = api.machines().deployments().stream()
                    .filter(each -> each.name().equals(name))
                    .findFirst();
            var changed = api.machines().apply(WantedMachines.opened(wanted, there, secrets));
            return new StepResult(changed, changed ? "applied" : "up to date", 0);
        } catch (OperatorException e) {
            throw e.failure().kind() == FailureKind.KUBERNETES_API
                    ? WantedMachines.withoutSecrets(e, wanted, secrets)
                    : e;
        }
    }

    private static OperatorException withoutClusterApi(String name) {
        return FailureKind.WAITING_FOR_DECISION.error(
                "apply MachineDeployment " + name,
                name,
                "the Cluster API MachineDeployment CRD is not installed",
                "install Cluster API with a provider (clusterctl init) and create the templates that the manifest references, then"
                        + " retry, or skip the step");
    }

    /** The controllers' webhooks intercept all MachineDeployments, so requests fail until they are available. */
    private static void awaitControllers(StepContext context) {
        var controllers = WantedComponents.of(AppliedObjects.source(context).manifest()).stream()
                .filter(component -> CONTROLLERS.contains(component.name()))
                .toList();
        context.progress().await("the machine controllers", CONTROLLERS_READY, () -> {
            try (var api = context.api()) {
                return controllers.stream()
                        .flatMap(component -> component.ready().stream()
                                .flatMap(workload ->
                                        api.workloads().whyNotAvailable(component.namespace(), workload).stream()))
                        .findFirst();
            }
        });
    }

    /** Renders the object again from the run's manifest. */
    private static KubeObject planned(StepContext context, Inputs inputs, String name) {
        return WantedMachines.of(AppliedObjects.source(context).manifest())
                .find(name)
                .filter(object -> inputs.objects().equals(List.of(object.key())))
                .filter(object -> Manifests.digest(List.of(object)).equals(inputs.digest()))
                .orElseThrow(() -> AppliedObjects.changed(context));
    }
}
