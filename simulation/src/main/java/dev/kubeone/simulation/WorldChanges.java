package dev.kubeone.simulation;

import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.kubeone.hosts.HostAddress;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;

/** Changes the simulated state directly, to set up earlier progress and faults. */
public final class WorldChanges {
    private static final YAMLMapper YAML = new YAMLMapper();

    private final SimulatedWorld world;

    WorldChanges(SimulatedWorld world) {
        this.world = world;
    }

    /** Marks a node's control plane, if any, as already upgraded to this version. */
    public void moveControlPlane(HostAddress address, String cluster, String version) {
        done(address, cluster, version, List.of("UpgradeKubeadm", "KubeadmUpgradeNode"));
    }

    /** Marks a node's kubelet as already upgraded to this version. */
    public void moveKubelet(HostAddress address, String cluster, String version) {
        done(address, cluster, version, List.of("UpgradeKubelet"));
    }

    private void done(HostAddress address, String cluster, String version, List<String> jobs) {
        var host = world.host(address);
        for (var job : jobs) {
            var id = "before-" + job + "-" + version;
            host.locked(() -> {
                host.write(new LedgerEntry(
                        id,
                        job,
                        cluster,
                        Map.of("KUBERNETES_VERSION", version),
                        1,
                        world.clock().nowMs() - 1,
                        1,
                        0,
                        List.of()));
                return id;
            });
        }
    }

    /** Makes a disruption budget block evictions from a node until the fault is removed. */
    public void holdPods(HostAddress address, String budget) {
        fault(address, Map.of("podsHeld", true, "podsHeldBy", budget));
    }

    /** Removes all faults of a host. */
    public void repair(HostAddress address) {
        fault(address, Map.of());
    }

    private void fault(HostAddress address, Map<String, Object> fault) {
        var file = world.directory().faults(address.name());
        try {
            Files.createDirectories(file.getParent());
            Files.writeString(file, fault.isEmpty() ? "" : YAML.writeValueAsString(fault));
        } catch (IOException e) {
            throw new UncheckedIOException("write " + file, e);
        }
    }
}
