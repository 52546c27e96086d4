package dev.kubeone.steps.machines;

import dev.kubeone.catalog.objects.KubeObject;
import dev.kubeone.model.facts.MachineDeploymentFacts;
import dev.kubeone.model.messages.RunScope;
import dev.kubeone.steps.plan.ClusterView;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Selects the MachineDeployments that a run may change. The others cause warnings, which do not fail the run. */
public final class MachineScope {
    private final ClusterView view;
    private final RunScope scope;

    public MachineScope(ClusterView view) {
        this.view = view;
        this.scope = view.options(RunScope.class);
    }

    /** Whether existing MachineDeployments are compared with the manifest. */
    public boolean followsManifest() {
        return !scope.keepMachineDeployments();
    }

    /** Returns the MachineDeployments of the manifest that the run may create or update. */
    List<KubeObject> applied() {
        return listed().filter(object -> exists(object) ? followsManifest() : creates())
                .toList();
    }

    /** Returns the MachineDeployments of which only the kubelet version is changed. */
    List<MachineDeploymentFacts> upgraded() {
        return !scope.upgradeMachineKubelets()
                ? List.of()
                : view.facts().api().machineDeployments().stream()
                        .filter(this::outdated)
                        .toList();
    }

    /** Describes what the run leaves unchanged. */
    public Stream<String> warnings() {
        if (!view.facts().api().reachable()) {
            return Stream.of();
        }
        var missing = listed().filter(object -> !exists(object) && !creates() && !scope.skipNewMachineDeployments())
                .map(object -> "MachineDeployment " + object.name()
                        + " does not exist → to create it, add --create-machine-deployments");
        var kept = view.facts().api().machineDeployments().stream()
                .filter(facts -> !followsManifest())
                .flatMap(facts -> warning(facts).stream());
        return Stream.concat(missing, kept);
    }

    private Optional<String> warning(MachineDeploymentFacts facts) {
        var name = "MachineDeployment " + facts.name();
        if (outdated(facts)) {
            return scope.upgradeMachineKubelets()
                    ? Optional.empty()
                    : Optional.of(name + " remains at v" + facts.kubelet()
                            + " → to replace its machines, add --upgrade-machine-deployments");
        }
        return facts.differences().stream().allMatch(each -> each.path().startsWith("metadata"))
                ? Optional.empty()
                : Optional.of(name + " differs from the manifest and is left unchanged → to update it, run "
                        + "kubeone-client apply");
    }

    private boolean outdated(MachineDeploymentFacts facts) {
        return !facts.kubelet().equals(view.version());
    }

    private Stream<KubeObject> listed() {
        return WantedMachines.of(view.manifest()).objects().stream();
    }

    private boolean exists(KubeObject object) {
        return view.facts().api().machineDeployment(object.name()).isPresent();
    }

    private boolean creates() {
        return !scope.skipNewMachineDeployments()
                && (!scope.newMachineDeploymentsOnInit() || view.toInitialise().isPresent());
    }
}
