package dev.kubeone.steps.updates;

import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.HostScript;
import dev.kubeone.steps.step.Need;
import java.util.List;
import java.util.Optional;

/** Downloads the updates of a host before any node is drained. Its differences are the list of packages in the plan. */
@Does("download updates")
public final class FetchUpdates implements HostScript<FetchUpdates.Inputs> {

    /** @param updates NAME=VERSION */
    public record Inputs(List<String> updates) {}

    @Override
    public Optional<PlannedStep> needed(ClusterView view, HostView host) {
        var updates = HostUpdates.of(view);
        var differences =
                updates.on(host).stream().map(HostUpdates.Update::difference).toList();
        return differences.isEmpty()
                ? Optional.empty()
                : Need.of(this, host, differences)
                        .inputs(new Inputs(updates.pinned(host)))
                        .timeoutSeconds(3600)
                        .planned();
    }

    @Override
    public Script script(String variant) {
        return Script.of(getClass()).knowing("updates").with("updates/planned.sh");
    }
}
