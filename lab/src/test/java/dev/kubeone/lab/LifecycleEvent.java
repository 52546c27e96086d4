package dev.kubeone.lab;

import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;
import java.util.function.ToIntFunction;

/**
 * An operation or a fault that {@link LifecycleE2E} can draw.
 *
 * @param variants the highest argument of the action, such as the number of a control plane
 * @param run whether it starts a run, during which the worker can be killed
 * @param weight how likely it is after the named events; 0 if it is impossible
 */
record LifecycleEvent(
        String name, int variants, boolean run, ToIntFunction<List<String>> weight, ObjIntConsumer<Lifecycle> action) {
    static final List<LifecycleEvent> ALL = List.of(
            operation("upgrade", Lifecycle::upgrade)
                    .weighted(past -> past.contains("upgrade") || past.contains(Lifecycle.NEW) ? 0 : 3),
            operation("setting", Lifecycle.SETTINGS.size(), Lifecycle::toggleSetting),
            operation("endpoint", Lifecycle::toggleEndpoint),
            operation("add-worker", Lifecycle::addWorker).weighted(past -> workers(past) == 0 ? 2 : 0),
            operation("remove-worker", Lifecycle::removeWorker).weighted(past -> 2 * workers(past)),
            operation("replace", 3, Lifecycle::replaceControlPlane),
            operation("renew", cluster -> cluster.run("certificates", "renew", "-y")),
            rotation("ca"),
            rotation("service-account-key"),
            rotation("encryption-key"),
            withoutRun("backup", 1, (cluster, any) -> cluster.run("backup", "create")),
            operation("restore", 6, Lifecycle::restore).weighted(past -> 3),
            operation("lose-disk", 3, Lifecycle::loseDisk),
            operation("reinstall", 3, Lifecycle::reinstall),
            operation("worker-down", Lifecycle::loseWorker).weighted(past -> 2 * workers(past)),
            operation("patch", Lifecycle::patch),
            operation("rolling-reboot", Lifecycle::rebootAll),
            withoutRun("reboot", 3, Lifecycle::reboot),
            withoutRun("power-cut", 3, Lifecycle::cutPower),
            withoutRun("partition", 3, Lifecycle::partition));

    private static LifecycleEvent operation(String name, Consumer<Lifecycle> action) {
        return operation(name, 1, (cluster, any) -> action.accept(cluster));
    }

    private static LifecycleEvent operation(String name, int variants, ObjIntConsumer<Lifecycle> action) {
        return new LifecycleEvent(name, variants, true, past -> 1, action);
    }

    private static LifecycleEvent withoutRun(String name, int variants, ObjIntConsumer<Lifecycle> action) {
        return new LifecycleEvent(name, variants, false, past -> 1, action);
    }

    /** Runs the next of three phases. An open rotation is preferred, or short sequences would never reach its end. */
    private static LifecycleEvent rotation(String credential) {
        var name = "rotate-" + credential;
        return operation(name, cluster -> cluster.run("rotate", credential, "-y"))
                .weighted(past -> Collections.frequency(past, name) % 3 == 0 ? 1 : 8);
    }

    private LifecycleEvent weighted(ToIntFunction<List<String>> other) {
        return new LifecycleEvent(name, variants, run, other, action);
    }

    private static int workers(List<String> past) {
        return Collections.frequency(past, "add-worker") - Collections.frequency(past, "remove-worker");
    }
}
