package dev.kubeone.steps.feature;

import dev.kubeone.catalog.os.OsCatalog;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.steps.step.ClusterStep;
import dev.kubeone.steps.step.HostStep;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/**
 * A capability that the manifest configures, with its steps and files. All plans take their configuration steps from
 * the features.
 *
 * <p>{@link #files} must list every file that the feature's steps compare. Otherwise those steps never converge.
 */
public class Feature {
    private final String name;
    private final DriftKind drift;
    private final String gives;
    private final List<OnHost> onHosts = new ArrayList<>();
    private final List<ClusterStep<?>> onCluster = new ArrayList<>();
    private final List<String> files = new ArrayList<>();

    /**
     * @param name for example "containerd" or "api-server"
     * @param drift the kind of drift reported if a running cluster needs one of the feature's steps
     * @param gives a one-sentence description
     */
    public Feature(String name, DriftKind drift, String gives) {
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

    /** Adds host steps, in execution order within each phase. */
    public final Feature add(HostPhase phase, HostStep<?>... steps) {
        Stream.of(steps).forEach(step -> onHosts.add(new OnHost(phase, step)));
        return this;
    }

    public final Feature add(ClusterStep<?>... steps) {
        onCluster.addAll(List.of(steps));
        return this;
    }

    /** Adds those of the {@link #files} whose paths do not depend on the manifest. */
    public final Feature observe(String... paths) {
        files.addAll(List.of(paths));
        return this;
    }

    public List<OnHost> onHosts() {
        return Collections.unmodifiableList(onHosts);
    }

    public List<ClusterStep<?>> onCluster() {
        return Collections.unmodifiableList(onCluster);
    }

    /** Returns the steps that are planned once for each MachineDeployment. */
    public List<ClusterStep<?>> onMachines() {
        return List.of();
    }

    /** Returns the paths of all host files that the steps compare or remove, for any OS family. */
    public Stream<String> files(KubeOneCluster manifest, OsCatalog catalog) {
        return files.stream();
    }

    /** Returns the URLs that hosts must be able to reach, one for each software source. */
    public Stream<String> sources(KubeOneCluster manifest) {
        return Stream.of();
    }

    /** A feature that consists only of steps on the cluster, whose drift is that of addons. */
    public static Feature ofAddons(String name, String gives, ClusterStep<?>... steps) {
        return new Feature(name, DriftKind.addons, gives).add(steps);
    }
}
