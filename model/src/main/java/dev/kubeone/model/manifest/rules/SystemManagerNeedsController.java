package dev.kubeone.model.manifest.rules;

import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.schema.Findings;
import java.util.List;

/** operating-system-manager configures the machines that machine-controller provisions. */
final class SystemManagerNeedsController implements Rule {
    @Override
    public String sentence() {
        return "`operatingSystemManager.deploy` requires machine-controller.";
    }

    @Override
    public List<String> fields() {
        return List.of("operatingSystemManager.deploy", "machineController.deploy");
    }

    @Override
    public void check(KubeOneCluster cluster, Findings findings) {
        boolean manager = Boolean.TRUE.equals(cluster.operatingSystemManager().deploy());
        boolean controller = Boolean.TRUE.equals(cluster.machineController().deploy());
        boolean none = cluster.cloudProvider().name().equals("none");
        if (manager && !controller && !none && !findings.unreadWithin("machineController")) {
            findings.problem(
                    "operatingSystemManager.deploy",
                    "operating-system-manager requires machine-controller",
                    "Deploy both or neither");
        }
    }
}
