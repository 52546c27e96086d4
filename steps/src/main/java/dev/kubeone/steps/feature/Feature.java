package dev.kubeone.steps.feature;

import dev.kubeone.catalog.os.OsCatalog;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.steps.step.ClusterStep;
import java.util.List;
import java.util.stream.Stream;

/**
 * Something that a cluster has because its manifest says so, and all there is to know of it. A plan of any kind is made
 * from the features' steps; nobody else keeps a list of them.
 *
 * <p>Obligations: every file that a step of it compares stands in {@link #files}, else the step never becomes right.
 */
public abstract class Feature {
    private final String name;
    private final DriftKind drift;
    private final String gives;

    /**
     * @param name "containerd", "api-server"
     * @param drift the kind of drift that a running cluster has if one of the feature's steps is needed
     * @param gives what it gives the cluster, in one sentence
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

    /** Its steps on hosts, in the order in which they have their turn within a phase. */
    public List<OnHost> onHosts() {
        return List.of();
    }

    /** Its steps on the cluster as a whole. */
    public List<ClusterStep<?>> onCluster() {
        return List.of();
    }

    /** Its steps on machines that the cluster makes itself, one of each for a MachineDeployment. */
    public List<ClusterStep<?>> onMachines() {
        return List.of();
    }

    /** Paths of all files on hosts that its steps compare or take away, whatever the host's family. */
    public Stream<String> files(KubeOneCluster manifest, OsCatalog catalog) {
        return Stream.of();
    }

    /** URLs that hosts must reach for it, one for each place that software comes from. */
    public Stream<String> sources(KubeOneCluster manifest) {
        return Stream.of();
    }
}
