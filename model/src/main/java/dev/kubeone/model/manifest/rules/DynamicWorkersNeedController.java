package dev.kubeone.model.manifest.rules;

import dev.kubeone.model.manifest.DynamicWorker;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.schema.Findings;
import java.util.List;

/** Dynamic workers are provisioned only by machine-controller or Cluster API. */
final class DynamicWorkersNeedController implements Rule {
    @Override
    public String sentence() {
        return "`dynamicWorkers` requires machine-controller or `clusterAPI`.";
    }

    @Override
    public List<String> fields() {
        return List.of("dynamicWorkers", "dynamicWorkers[].clusterAPI", "machineController.deploy");
    }

    @Override
    public void check(KubeOneCluster cluster, Findings findings) {
        boolean controller = Boolean.TRUE.equals(cluster.machineController().deploy());
        boolean unsure = findings.unreadWithin("machineController") || findings.unreadWithin("cloudProvider");
        boolean needed = cluster.dynamicWorkers().stream().anyMatch(DynamicWorker::ofMachineController);
        if (needed && !controller && !unsure) {
            findings.problem(
                    "dynamicWorkers",
                    "requires machine-controller, which is not deployed",
                    "Use staticWorkers, set machineController.deploy, or reference Cluster API templates under "
                            + "clusterAPI");
        }
    }
}
