package dev.kubeone.steps.check;

import dev.kubeone.model.facts.HostFacts;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Fault;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.plan.Problem;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.scripts.Uses;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * The facts collected from every host for one subject, and the rules that evaluate them. The collector is {@code collect.sh} in the
 * directory of the subclass. See docs/contributing/adding-a-check.md.
 *
 * @param <F> the public record that the collector's {@code fact} lines are read into, see {@link FactBinding}
 */
public abstract class HostCheck<F extends Record> {
    private final String name;
    private final String title;
    private final Class<F> type;
    private final int limitSeconds;
    private final Map<Scope, List<Guard>> guards = new EnumMap<>(Scope.class);

    /**
     * @param name the prefix of its facts, which are stored in histories
     * @param title the subject in the message "could not check …"
     * @param limitSeconds the timeout after which the collector is killed and the result is unknown
     */
    protected HostCheck(String name, String title, Class<F> type, int limitSeconds) {
        this.name = name;
        this.title = title;
        this.type = type;
        this.limitSeconds = limitSeconds;
    }

    /** Registers guards; call it in the constructor. */
    protected final void guard(Scope scope, Guard... more) {
        guards.computeIfAbsent(scope, any -> new ArrayList<>()).addAll(List.of(more));
    }

    public final Stream<Guard> guards(Scope scope) {
        return guards.getOrDefault(scope, List.of()).stream();
    }

    /** {@link Uses} adds the shell functions that it calls. */
    public Script collector() {
        return Script.file(Script.directory(getClass()) + "collect.sh")
                .with("check/functions.sh")
                .withThoseOf(getClass());
    }

    /** Parses the collector's raw output, which is not stored, and adds the resulting facts. */
    public void interpret(Collected collected) {}

    /** The collector's inputs. */
    public Map<String, String> environment(KubeOneCluster manifest, HostConfig host) {
        return Map.of();
    }

    /** Reports the problems that no step repairs, each with an ID that is stable and unique on the host. */
    public void findings(ClusterView view, HostView host, BiConsumer<String, Problem> report) {}

    /** Returns what keeps the host from working as a node, judged without the manifest and the API. */
    public Stream<Fault> faults(HostFacts host) {
        return Stream.of();
    }

    /** The kind of drift of its findings. */
    public DriftKind drift() {
        return DriftKind.system;
    }

    /**
     * Describes the existing state of a host that is about to become a node and how the run affects it. Shown as
     * warnings.
     */
    public Stream<String> takeover(KubeOneCluster manifest, HostView host) {
        return Stream.of();
    }

    public final F of(HostView host) {
        return of(host.facts());
    }

    public final F of(HostFacts host) {
        return FactBinding.read(name, type, host.checks());
    }

    /** The line for {@code observe/run-collectors.sh}. */
    public final String invocation() {
        return "collect " + name + " \"" + title + "\" " + limitSeconds + " "
                + collector().compact();
    }

    public final String name() {
        return name;
    }

    public final Class<F> type() {
        return type;
    }
}
