package dev.kubeone.model.manifest.rules;

import dev.kubeone.model.manifest.ControlPlaneComponents;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.schema.Findings;
import java.util.List;

/** The flag would overwrite the built-in feature gates. */
final class FeatureGateConflict implements Rule {
    private static final String FLAG = "feature-gates";

    @Override
    public String sentence() {
        return "Feature gates in `controlPlaneComponents` must be set with `featureGates`, not with the "
                + "`feature-gates` flag.";
    }

    @Override
    public List<String> fields() {
        return List.of(
                "controlPlaneComponents.controllerManager.flags",
                "controlPlaneComponents.scheduler.flags",
                "controlPlaneComponents.apiServer.flags",
                "controlPlaneComponents.controllerManager.featureGates",
                "controlPlaneComponents.scheduler.featureGates",
                "controlPlaneComponents.apiServer.featureGates");
    }

    @Override
    public void check(KubeOneCluster cluster, Findings findings) {
        ControlPlaneComponents components = cluster.controlPlaneComponents();
        refuse("controllerManager", components.controllerManager(), findings);
        refuse("scheduler", components.scheduler(), findings);
        refuse("apiServer", components.apiServer(), findings);
    }

    private static void refuse(String name, ControlPlaneComponents.Component component, Findings findings) {
        if (component.flags().containsKey(FLAG)) {
            findings.problem(
                    "controlPlaneComponents." + name + ".flags." + FLAG,
                    "feature gates cannot be set as a flag",
                    "Move them to featureGates");
        }
    }
}
