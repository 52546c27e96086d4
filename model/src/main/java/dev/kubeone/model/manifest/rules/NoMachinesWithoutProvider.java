package dev.kubeone.model.manifest.rules;

import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.schema.Findings;
import java.util.List;

/** Machines cannot be provisioned without a cloud provider. */
final class NoMachinesWithoutProvider implements Rule {
    @Override
    public String sentence() {
        return "The `none` provider does not support `machineController.deploy` or "
                + "`operatingSystemManager.deploy`.";
    }

    @Override
    public List<String> fields() {
        return List.of("machineController.deploy", "operatingSystemManager.deploy");
    }

    @Override
    public void check(KubeOneCluster cluster, Findings findings) {
        if (!cluster.cloudProvider().name().equals("none")) {
            return;
        }
        if (Boolean.TRUE.equals(cluster.machineController().deploy())) {
            findings.problem("machineController.deploy", "is not supported with the none provider", "Remove the field");
        }
        if (Boolean.TRUE.equals(cluster.operatingSystemManager().deploy())) {
            findings.problem(
                    "operatingSystemManager.deploy", "is not supported with the none provider", "Remove the field");
        }
    }
}
