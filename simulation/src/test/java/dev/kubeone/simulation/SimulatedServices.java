package dev.kubeone.simulation;

import dev.kubeone.activities.snapshots.StoredSnapshots;
import dev.kubeone.activities.web.DirectWeb;
import dev.kubeone.helm.HelmTemplates;
import dev.kubeone.steps.addons.objects.Components;
import dev.kubeone.steps.secrets.Secrets;
import dev.kubeone.steps.snapshots.SnapshotStore;
import dev.kubeone.steps.step.StepServices;
import java.nio.file.Path;

/** Creates step services for tests on simulated hosts. */
final class SimulatedServices {
    /** Like a worker's, these keep what they have rendered from one step to the next. */
    private static final Components COMPONENTS = new Components(new HelmTemplates());

    private SimulatedServices() {}

    /** For steps that do not store snapshots. */
    static StepServices of(SimulatedWorld world) {
        return of(world, StoredSnapshots.in(Path.of("target", "no-snapshots")));
    }

    static StepServices of(SimulatedWorld world, SnapshotStore store) {
        return new StepServices(world.hosts(), world.apis(), store, Secrets.WITHOUT_KEY, new DirectWeb(), COMPONENTS);
    }
}
