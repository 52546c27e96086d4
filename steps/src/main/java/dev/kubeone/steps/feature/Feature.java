package dev.kubeone.steps.feature;

import dev.kubeone.catalog.os.OsCatalog;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.steps.step.ClusterStep;
import java.util.List;
import java.util.stream.Stream;

/**
 * A capability that the manifest configures, with its steps and files. All plans take their configuration steps from
 * the features.
 *
 * <p>{@link #files} must list every file that the feature's steps compare. Otherwise those steps never converge.
 */
public abstract class Feature {
    private final String name;
    private final DriftKind drift;
    private final String gives;

    /**
     * @param name for example "containerd" or "api-server"
     * @param drift the kind of drift reported if a running cluster needs one of the feature's steps
     * @param gives a one-sentence description
     */
    protected Feature(String name, DriftKind drift, String gives) {
        this.name = name;
        this.drift = drift;
        this.gives = gives;
    }

    public String name() {
        return name;
    }

    public DriftKind drift() {
        return drift;
    }

    public String gives() {
        return gives;
    }

    /** Returns the host steps, in execution order within each phase. */
    public List<OnHost> onHosts() {
        return List.of();
    }

    /** Returns the cluster-wide steps. */
    public List<ClusterStep<?>> onCluster() {
        return List.of();
    }

    /** Returns the steps that are planned once for each MachineDeployment. */
    public List<ClusterStep<?>> onMachines() {
        return List.of();
    }

    /** Returns the paths of all host files that the steps compare or remove, for any OS family. */
    public Stream<String> files(KubeOneCluster manifest, OsCatalog catalog) {
        return Stream.of();
    }

    /** Returns the URLs that hosts must be able to reach, one for each software source. */
    public Stream<String> sources(KubeOneCluster manifest) {
        return Stream.of();
    }

    /** A feature that consists only of steps on the cluster, whose drift is that of addons. */
    public static Feature ofAddons(String name, String gives, ClusterStep<?>... steps) {
        return new Feature(name, DriftKind.addons, gives) {
            @Override
            public List<ClusterStep<?>> onCluster() {
                return List.of(steps);
            }
        };
    }
}
