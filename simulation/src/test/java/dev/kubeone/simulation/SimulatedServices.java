package dev.kubeone.simulation;

import dev.kubeone.activities.backup.EncryptedBackups;
import dev.kubeone.activities.web.DirectWeb;
import dev.kubeone.helm.HelmTemplates;
import dev.kubeone.steps.addons.objects.Components;
import dev.kubeone.steps.secrets.Secrets;
import dev.kubeone.steps.snapshots.BackupStore;
import dev.kubeone.steps.step.StepServices;

/** Creates step services for tests on simulated hosts. */
final class SimulatedServices {
    /** Like a worker's, these keep what they have rendered from one step to the next. */
    private static final Components COMPONENTS = new Components(new HelmTemplates());

    private SimulatedServices() {}

    /** Each world has a store of its own. */
    static StepServices of(SimulatedWorld world) {
        return of(world, EncryptedBackups.in(world.directory().cluster("worker")));
    }

    static StepServices of(SimulatedWorld world, BackupStore store) {
        return new StepServices(world.hosts(), world.apis(), store, Secrets.WITHOUT_KEY, new DirectWeb(), COMPONENTS);
    }
}
