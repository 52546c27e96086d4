package dev.kubeone.steps.recover;

import dev.kubeone.model.plan.Blocker;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import java.util.ArrayList;
import java.util.List;

/** Blocks a recovery unless it is certain which member has the newest data, or the operator has chosen one. */
public final class SurvivorKnown implements Guard {

    @Override
    public List<Blocker> blockers(ClusterView view) {
        var survivors = Survivors.of(view);
        var from = view.options(RunKind.RecoverOptions.class).from();
        return survivors.obstacle(from).map(problem -> blocker("", problem)).stream()
                .toList();
    }

    @Override
    public List<String> warnings(ClusterView view) {
        var survivors = Survivors.of(view);
        var from = view.options(RunKind.RecoverOptions.class).from();
        var chosen = survivors
                .chosen(from)
                .filter(survivor -> survivors.withQuorum(survivor).isEmpty());
        if (chosen.isEmpty() || survivors.obstacle(from).isPresent()) {
            return List.of();
        }
        var survivor = chosen.get();
        var others = survivors.candidates().stream()
                .filter(other -> !other.equals(survivor))
                .toList();
        var warnings = new ArrayList<String>();
        warnings.add(survivor.text() + " becomes the only etcd member; writes that did not reach it are lost");
        if (!others.isEmpty()) {
            warnings.add("the data on " + Survivors.texts(others) + " is set aside");
        }
        var readable = 1
                + others.stream()
                        .filter(other -> survivor.state()
                                .voters()
                                .containsKey(other.state().memberId()))
                        .count();
        if (readable > survivor.state().voters().size() / 2) {
            warnings.add(
                    "a majority of the members has readable data; starting them may restore quorum without any loss");
        }
        view.controlPlanes().stream()
                .filter(host -> !host.facts().reachable())
                .forEach(host -> warnings.add(host.name()
                        + " is unreachable and may have newer data; if it returns, its"
                        + " etcd exits as soon as it reaches " + survivor.host() + ", and apply joins it again"));
        if (view.controlPlanes().size() > 1) {
            warnings.add("afterward, run kubeone-client apply to join the other control planes");
        }
        return warnings;
    }
}
