package dev.kubeone.steps.plan;

import dev.kubeone.model.plan.Blocker;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/** A guard that checks each reachable host separately. */
public abstract class HostGuard implements Guard {
    /** The problem that blocks the run on this host, if any. */
    protected abstract Optional<Problem> check(ClusterView view, HostView host);

    /** For a rule that is too small for its own class. */
    public static HostGuard of(String name, BiFunction<ClusterView, HostView, Optional<Problem>> rule) {
        return new HostGuard() {
            @Override
            public String name() {
                return name;
            }

            @Override
            protected Optional<Problem> check(ClusterView view, HostView host) {
                return rule.apply(view, host);
            }
        };
    }

    /** Nothing is installed on a host that leaves, so a dead package source must not keep it from being replaced. */
    public final Guard exceptStandIns() {
        var own = this;
        return new Guard() {
            @Override
            public String name() {
                return own.name();
            }

            @Override
            public List<Blocker> blockers(ClusterView view) {
                return own.blockers(view.staying());
            }

            @Override
            public List<String> warnings(ClusterView view) {
                return own.warnings(view.staying());
            }
        };
    }

    @Override
    public final List<Blocker> blockers(ClusterView view) {
        return view.servingHosts().stream()
                .filter(host -> host.facts().reachable())
                .flatMap(host -> check(view, host).map(problem -> blocker(host.name(), problem)).stream())
                .toList();
    }
}
