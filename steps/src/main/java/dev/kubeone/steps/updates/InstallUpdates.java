package dev.kubeone.steps.updates;

import dev.kubeone.model.plan.Count;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.HostScript;
import dev.kubeone.steps.step.Need;
import java.util.List;
import java.util.Optional;

/** Installs exactly the updates that the plan lists for a host. */
@Does("install updates")
public final class InstallUpdates implements HostScript<InstallUpdates.Inputs> {

    /** @param updates NAME=VERSION */
    public record Inputs(List<String> updates) {}

    @Override
    public Optional<PlannedStep> needed(ClusterView view, HostView host) {
        var updates = HostUpdates.of(view).pinned(host);
        return updates.isEmpty()
                ? Optional.empty()
                : Need.of(this, host, Count.of(updates.size(), "package"))
                        .inputs(new Inputs(updates))
                        .timeoutSeconds(3600)
                        .mayInterrupt()
                        .planned();
    }

    @Override
    public Script script(String variant) {
        return Script.of(getClass())
                .knowing("updates")
                .with(
                        "updates/planned.sh",
                        "updates/reboot-required.sh",
                        "updates/boot-files.sh",
                        "runtime/version.sh");
    }
}
