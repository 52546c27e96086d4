package dev.kubeone.steps.machines;

import dev.kubeone.catalog.objects.KubeObject;
import dev.kubeone.model.facts.MachineDeploymentFacts;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.plan.Difference;
import dev.kubeone.steps.kubernetes.ClusterApi;
import dev.kubeone.steps.kubernetes.machines.MachineDeployment;
import dev.kubeone.steps.secrets.Secrets;
import java.util.List;
import java.util.Optional;

/** Observes a cluster's MachineDeployments and compares them with the manifest. */
public final class MachineObserver {
    private final ClusterApi api;
    private final WantedMachines wanted;
    private final Secrets secrets;

    public MachineObserver(ClusterApi api, KubeOneCluster manifest, Secrets secrets) {
        this.api = api;
        this.wanted = WantedMachines.of(manifest);
        this.secrets = secrets;
    }

    /** @param compares whether to compare them with the manifest field by field */
    public List<MachineDeploymentFacts> observe(boolean compares) {
        return api.machines().deployments().stream()
                .map(deployment -> facts(deployment, compares))
                .toList();
    }

    private MachineDeploymentFacts facts(MachineDeployment deployment, boolean compares) {
        return new MachineDeploymentFacts(
                deployment.name(),
                deployment.ours(),
                deployment.machines().size(),
                deployment.wanted().kubelet(),
                new MachineRollout(deployment, Hints.NONE).unfinished().orElse(""),
                wanted.find(deployment.name())
                        .filter(object -> compares)
                        .map(object -> differences(object, deployment))
                        .orElse(List.of()));
    }

    private List<Difference> differences(KubeObject object, MachineDeployment there) {
        try {
            var opened = WantedMachines.opened(object, Optional.of(there), secrets);
            return new RedactedDifferences(object).of(api.machines().differences(opened));
        } catch (OperatorException e) {
            // Continue the observation, because the plan may fix the cause. Otherwise the step reports the same error.
            var why = e.failure().kind() == FailureKind.CREDENTIALS
                    ? e
                    : WantedMachines.withoutSecrets(e, object, secrets);
            return List.of(Difference.because(
                    "could not compare it with the manifest: " + why.failure().why()));
        }
    }
}
