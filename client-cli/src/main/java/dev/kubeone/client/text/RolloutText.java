package dev.kubeone.client.text;

import dev.kubeone.client.run.Words;
import dev.kubeone.model.fleet.ClusterProgress;
import dev.kubeone.model.fleet.ClusterProgress.State;
import dev.kubeone.model.fleet.RolloutStatus;
import dev.kubeone.model.fleet.Wave;
import dev.kubeone.model.plan.Count;
import dev.kubeone.model.run.RunState;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/** Describes a rollout. */
public final class RolloutText {
    private RolloutText() {}

    /** The plans by wave. Clusters with the same kinds of steps share a block. */
    public static List<String> plans(List<Wave<ClusterProgress>> waves) {
        var lines = new ArrayList<String>();
        for (var wave : waves) {
            lines.add("");
            lines.add(heading(wave));
            var groups = new LinkedHashMap<List<?>, List<ClusterProgress>>();
            wave.clusters()
                    .forEach(cluster -> groups.computeIfAbsent(likeness(cluster), any -> new ArrayList<>())
                            .add(cluster));
            groups.values().forEach(group -> lines.addAll(block(group)));
        }
        lines.add("");
        return lines;
    }

    private static String heading(Wave<?> wave) {
        return "Wave " + wave.name() + ": " + Count.of(wave.clusters().size(), "cluster") + ", " + wave.concurrency()
                + " at a time"
                + (wave.soakSeconds() == 0 ? "" : ", soak time " + Durations.whole(wave.soakSeconds() * 1000))
                + (wave.toleratedFailures() == 0 ? "" : ", " + wave.toleratedFailures() + " may fail")
                + (wave.approval() ? ", needs approval" : "");
    }

    private static List<?> likeness(ClusterProgress cluster) {
        var plan = cluster.plan();
        return plan == null || cluster.state() == State.SKIPPED
                ? List.of(cluster.state(), cluster.detail())
                : List.of(plan.action(), List.copyOf(plan.work().keySet()));
    }

    private static List<String> block(List<ClusterProgress> group) {
        var names = "  " + group.stream().map(ClusterProgress::cluster).collect(Collectors.joining(", ")) + ": ";
        var first = group.get(0);
        if (first.plan() == null || first.state() == State.SKIPPED) {
            return List.of(names + state(first));
        }
        var work = new LinkedHashMap<String, Integer>();
        var warnings = new LinkedHashMap<String, List<String>>();
        var interruptions = 0;
        for (var cluster : group) {
            var plan = Objects.requireNonNull(cluster.plan());
            plan.work().forEach((title, steps) -> work.merge(title, steps, Integer::sum));
            plan.warnings()
                    .forEach(warning -> warnings.computeIfAbsent(warning, any -> new ArrayList<>())
                            .add(cluster.cluster()));
            interruptions += plan.interruptions().size();
        }
        var lines = new ArrayList<String>();
        var steps = work.values().stream().mapToInt(Integer::intValue).sum();
        lines.add(names
                + (steps == 0
                        ? "nothing to do"
                        : first.plan().action() + "; " + Count.of(steps, "step") + ", of which " + interruptions
                                + " can interrupt services"));
        work.forEach((title, times) -> lines.add("    + " + title + (times == 1 ? "" : " (" + times + " times)")));
        warnings.forEach((warning, clusters) -> lines.add("    warning"
                + (clusters.size() == group.size() ? "" : " for " + String.join(", ", clusters)) + ": " + warning));
        return lines;
    }

    public static String line(ClusterProgress cluster) {
        return cluster.cluster() + ": " + state(cluster);
    }

    private static String state(ClusterProgress cluster) {
        return cluster.state().word() + (cluster.detail().isEmpty() ? "" : ", " + cluster.detail());
    }

    /** The state in which a client stops following a rollout, and the next commands. */
    public static List<String> outcome(RolloutStatus status) {
        var counts = new EnumMap<State, Integer>(State.class);
        status.clusters().forEach(cluster -> counts.merge(cluster.state(), 1, Integer::sum));
        var lines = new ArrayList<String>();
        lines.add("Rollout of " + status.fleet() + ": " + Words.of(status.state()) + " ("
                + counts.entrySet().stream()
                        .map(each -> each.getValue() + " " + each.getKey().word())
                        .collect(Collectors.joining(", "))
                + ")");
        if (!status.waitingFor().isEmpty()) {
            lines.add("It is waiting for " + status.waitingFor() + ".");
        }
        if (status.state() == RunState.CANCELLED) {
            status.decisions().stream()
                    .filter(decision -> decision.what().equals("cancel"))
                    .forEach(cancel -> lines.add(("Cancelled by " + cancel.who() + " " + cancel.about()).strip()));
            status.clusters().forEach(cluster -> lines.add("  " + line(cluster)));
            lines.add("To roll out the remaining clusters:");
        }
        status.commands().forEach(command -> lines.add("  " + command));
        if (status.state() == RunState.NEEDS_ATTENTION
                && status.clusters().stream().anyMatch(cluster -> cluster.state() == State.FAILED)) {
            lines.add("A rollout keeps the manifests that it started with. To use an edited one:");
            lines.add("  kubeone-client fleet cancel " + status.fleet());
            lines.add("  kubeone-client fleet " + status.kind().verb() + " -f FILE");
        }
        return lines;
    }
}
