package dev.kubeone.lab;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;

/** A cluster that {@code lab/lib/plain.sh} installs and upgrades with kubeadm alone. */
public record PlainCluster(LabHosts hosts, int controlPlanes, int workers) {

    public PlainCluster(LabHosts hosts, int controlPlanes) {
        this(hosts, controlPlanes, 1);
    }
    /** @param action "install" or "upgrade" */
    public Program.Ended run(String action, String version) {
        var environment = new HashMap<>(hosts.environment());
        environment.put("LAB_KUBERNETES", version);
        environment.put("LAB_CONTROL_PLANES", Integer.toString(controlPlanes));
        environment.put("LAB_WORKERS", Integer.toString(workers));
        var plain = Checkout.ROOT.resolve("lab/lib/plain.sh").toString();
        try (var script = Program.start(environment, List.of(plain, action))) {
            var ended = script.await(Duration.ofMinutes(24L + workers)).mustSucceed();
            System.out.print(ended.output());
            return ended;
        }
    }
}
