package dev.kubeone.client.text;

import dev.kubeone.client.console.Colors;
import dev.kubeone.model.plan.Count;
import dev.kubeone.model.plan.Lane;
import dev.kubeone.model.plan.Part;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.RunKind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/** A plan as an operator reads it: per host what and why, what is already right, and what stands in the way. */
public final class PlanText {
    /** From so many hosts on, those of which the same is told share an entry. */
    private static final int MANY_HOSTS = 10;

    /** Of a host's steps that are already right, so many are named. */
    private static final int KEPT_NAMED = 3;

    private final Plan plan;
    private final Colors ink;
    private final boolean all;
    private final boolean differences;
    private final Map<String, PlannedStep> steps;
    private final Map<String, List<String>> kept;

    private PlanText(Plan plan, Colors ink, boolean all, boolean differences) {
        this.plan = plan;
        this.ink = ink;
        this.all = all;
        this.differences = differences;
        this.steps = plan.steps().collect(Collectors.toMap(PlannedStep::id, step -> step, (one, same) -> one));
        this.kept = plan.kept().stream()
                .collect(Collectors.groupingBy(
                        Plan.Kept::host, Collectors.mapping(Plan.Kept::title, Collectors.toList())));
    }

    /** @param all whether every host has an entry of its own, and every step that is already right is named */
    public static List<String> lines(Plan plan, Colors ink, boolean all) {
        return new PlanText(plan, ink, all, false).lines();
    }

    /** The same with every field of objects that changes. */
    public static List<String> withDifferences(Plan plan, Colors ink, boolean all) {
        return new PlanText(plan, ink, all, true).lines();
    }

    private List<String> lines() {
        var lines = new ArrayList<String>();
        lines.add(ink.strong("Plan for " + plan.cluster() + ": " + verb() + "Kubernetes " + plan.kubernetesVersion()));
        alike().forEach(entry -> {
            lines.addAll(List.of("", ink.strong(HostNames.text(entry.hosts()))));
            lines.addAll(entry.told());
        });
        if (resets() && plan.steps().findAny().isPresent()) {
            lines.addAll(ResetText.lines(plan, ink));
        }
        lines.addAll(FindingText.lines(plan.findings(), ink));
        lines.addAll(batches());
        lines.addAll(warnings());
        lines.addAll(blockers());
        lines.add("");
        lines.add(summary());
        return List.copyOf(lines);
    }

    /** The plan of an install also brings a running cluster to its manifest: there nothing is installed that is not named. */
    private String verb() {
        var running = plan.kind() == RunKind.INSTALL
                && plan.steps().noneMatch(step -> step.name().equals("KubeadmInit"));
        return running ? "" : plan.kind().verb() + " ";
    }

    private record Entry(List<String> hosts, List<String> told) {}

    /** What is told of hosts; together where it is the same, and nothing is to do or there are many. */
    private Collection<Entry> alike() {
        var many = plan.hosts().size() >= MANY_HOSTS;
        var entries = new LinkedHashMap<Object, Entry>();
        hostNames().forEach((host, ofHost) -> {
            var told = host(host, ofHost);
            var together = !all && (many || (ofHost.isEmpty() && !host.equals(PlannedStep.CLUSTER)));
            if (!told.isEmpty()) {
                entries.computeIfAbsent(together ? told : host, any -> new Entry(new ArrayList<>(), told))
                        .hosts()
                        .add(host);
            }
        });
        return entries.values();
    }

    // Hosts in the manifest's order, then the cluster as a whole; a host without steps is shown if it has something
    // kept.
    private Map<String, List<PlannedStep>> hostNames() {
        var byHost = new LinkedHashMap<String, List<PlannedStep>>();
        plan.hosts().forEach(host -> byHost.put(host, new ArrayList<>()));
        plan.steps()
                .forEach(step -> byHost.computeIfAbsent(step.host(), unknown -> new ArrayList<>())
                        .add(step));
        plan.kept().forEach(kept -> byHost.computeIfAbsent(kept.host(), unknown -> new ArrayList<>()));
        return byHost;
    }

    private List<String> host(String host, List<PlannedStep> steps) {
        if (steps.isEmpty() && plan.kind().repairsDrift()) {
            return List.of(); // of a host that was reconciled only what is not right is of interest
        }
        var lines = new ArrayList<String>();
        var width = steps.stream().mapToInt(step -> step.title().length()).max().orElse(0);
        for (var step : steps) {
            lines.add(step(step, width));
            if (differences && ObjectsText.applies(step)) {
                lines.addAll(ObjectsText.differences(step, ink));
            }
        }
        if (kept.containsKey(host)) {
            lines.add(ink.faint("  = already right: " + kept(kept.get(host))));
        } else if (steps.isEmpty()
                && plan.blockers().isEmpty()
                && plan.findings().isEmpty()) {
            lines.add(ink.faint("  = nothing to do"));
        }
        return List.copyOf(lines);
    }

    private String kept(List<String> titles) {
        return all || titles.size() <= KEPT_NAMED ? String.join(", ", titles) : titles.size() + " steps";
    }

    private String step(PlannedStep step, int width) {
        var mark = step.mayInterrupt() ? ink.attention("!") : ink.good("+");
        var title = step.title() + " ".repeat(width - step.title().length());
        var interrupts = step.mayInterrupt() ? " (may interrupt services on the host)" : "";
        var reason = ObjectsText.applies(step) ? ObjectsText.reason(step) : step.reason();
        return "  " + mark + " " + title + "  " + ink.faint(reason + interrupts + after(step));
    }

    private String after(PlannedStep step) {
        var names = step.after().stream()
                .map(steps::get)
                .filter(Objects::nonNull)
                .map(other -> other.host() + ": " + other.title())
                .collect(Collectors.joining(", "));
        return names.isEmpty() ? "" : ", after " + names;
    }

    /** Which workers are away at the same time; a person may still change it while it runs. */
    private List<String> batches() {
        var works = new LinkedHashMap<String, List<String>>();
        plan.stages().stream()
                .filter(stage -> stage.part().kind() == Part.Kind.BATCH)
                .forEach(stage -> works.computeIfAbsent(stage.part().of(), work -> new ArrayList<>())
                        .add(HostNames.text(
                                stage.lanes().stream().map(Lane::title).toList())));
        var lines = new ArrayList<String>();
        works.forEach((work, batches) -> {
            lines.addAll(List.of(
                    "", ink.strong(work + ", in " + batches.size() + (batches.size() == 1 ? " batch" : " batches"))));
            lines.add("  " + HostNames.text(batches, " | ", all ? batches.size() : MANY_HOSTS, "batches"));
        });
        return lines;
    }

    private List<String> warnings() {
        if (plan.warnings().isEmpty()) {
            return List.of();
        }
        var lines = new ArrayList<>(List.of("", ink.attention("Warnings")));
        plan.warnings().forEach(warning -> lines.add("  - " + warning));
        return lines;
    }

    private List<String> blockers() {
        if (plan.blockers().isEmpty()) {
            return List.of();
        }
        var lines = new ArrayList<>(List.of("", ink.bad("This plan must not run")));
        lines.addAll(BlockerText.lines(plan.blockers()));
        return lines;
    }

    private boolean resets() {
        return plan.kind().removesCluster();
    }

    private String summary() {
        if (plan.nothingToDo() && !plan.findings().isEmpty()) {
            return Count.of(plan.findings().size(), "finding") + ", and no steps.";
        }
        if (plan.nothingToDo() && !plan.quarantined().isEmpty()) {
            return "Nothing to do on the other hosts. Quarantined: "
                    + HostNames.text(
                            plan.quarantined().keySet().stream().sorted().toList()) + ".";
        }
        if (plan.nothingToDo()) {
            return "Nothing to do: "
                    + (resets()
                            ? "nothing of " + plan.cluster() + " is on its hosts."
                            : plan.cluster() + " is as the manifest wants it.");
        }
        var steps = plan.steps().count();
        var hosts = plan.steps()
                .map(PlannedStep::host)
                .filter(host -> !host.equals(PlannedStep.CLUSTER))
                .distinct()
                .count();
        return Count.of(steps, "step") + " on " + Count.of(hosts, "host") + ", "
                + Count.of(plan.kept().size(), "thing") + " already right"
                + (plan.blockers().isEmpty()
                        ? ""
                        : ", " + Count.of(plan.blockers().size(), "blocker"))
                + ". Plan " + Words.shortHash(plan.hash()) + ".";
    }
}
