package dev.kubeone.simulation;

import dev.kubeone.model.facts.ComponentFacts;
import java.util.ArrayList;
import java.util.List;

/** Generates the output of {@code host-health.sh} for a simulated host. */
final class SimulatedHealth {
    private SimulatedHealth() {}

    static String output(SimulatedWorld world, HostModel model, boolean controlPlane) {
        var lines = new ArrayList<>(List.of("hostname=" + model.hostname()));
        if (model.membership().isPresent()) {
            lines.addAll(List.of("member=true", "version.kubelet=" + model.kubelet(), "kubelet=active"));
        }
        if (controlPlane && model.controlPlane()) {
            lines.add("adminConf=true");
            lines.add("certificate=" + SimulatedKeys.certificate().replaceAll("-----[A-Z ]+-----|\n", "") + " ca");
            for (var name : ComponentFacts.OF_KUBERNETES) {
                lines.add("version." + name + "=" + model.controlPlaneVersion());
                lines.add("health." + name + "=HEALTHY");
            }

        } else if (controlPlane) {
            ComponentFacts.OF_KUBERNETES.stream()
                    .map(name -> "health.%1$s=UNHEALTHY /etc/kubernetes/manifests/%1$s.yaml is missing".formatted(name))
                    .forEach(lines::add);
        }
        return String.join("\n", lines) + "\n" + (controlPlane ? SimulatedEtcd.state(world, model) : "");
    }
}
