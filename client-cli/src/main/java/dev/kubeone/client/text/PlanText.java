package dev.kubeone.client.text;

import dev.kubeone.client.run.Words;
import dev.kubeone.client.terminal.Colors;
import dev.kubeone.model.plan.Count;
import dev.kubeone.model.plan.Lane;
import dev.kubeone.model.plan.Part;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.model.plan.PlannedStep;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats a plan: the steps of each host with their reasons, the steps that are up to date, warnings and blockers. */
public final class PlanText {
    /** The maximum number of batches that are listed in full. */
    private static final int BATCHES_NAMED = 10;

    /** The maximum number of up-to-date steps that are listed by name for a host. */
    private static final int KEPT_NAMED = 3;

    /** Steps that only record the progress of a run on the hosts. */
    private static final Set<String> BOOKKEEPING = Set.of("RecordCompletion", "RecordEndpoint", "RecordRotation");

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

    /** @param all whether to print a separate block for every host, and list bookkeeping steps and every up-to-date step */
    public static List<String> lines(Plan plan, Colors ink, boolean all) {
        return new PlanText(plan, ink, all, false).lines();
    }

    /** Like {@link #lines(Plan, Colors, boolean)}, and also lists every object field that changes. */
    public static List<String> withDifferences(Plan plan, Colors ink, boolean all) {
        return new PlanText(plan, ink, all, true).lines();
    }

    private List<String> lines() {
        var lines = new ArrayList<String>();
        lines.add(ink.strong("Plan for " + plan.cluster() + ": " + action()));
        blocks().forEach(block -> {
            lines.addAll(List.of("", ink.strong(HostNames.text(block.hosts()))));
            lines.addAll(render(block.entries()));
        });
        if (resets() && plan.steps().findAny().isPresent()) {
            lines.addAll(ResetText.lines(plan, ink));
        }
        lines.addAll(FindingText.lines(plan.findings(), ink, all));
        lines.addAll(memberChanges());
        lines.addAll(batches());
        lines.addAll(warnings());
        lines.addAll(blockers());
        lines.add("");
        lines.add(summary());
        return List.copyOf(lines);
    }

    /** Plans of older workers name no action. */
    private String action() {
        return plan.action().isEmpty() ? plan.kind().verb() + " Kubernetes " + plan.kubernetesVersion() : plan.action();
    }

    /** One step, or a note about a host if the title is empty. */
    private record Entry(String mark, String title, String detail, List<String> differences) {
        static Entry note(String text) {
            return new Entry("", "", text, List.of());
        }
    }

    /** Hosts share blocks unless {@code all} is set. Cluster-wide steps always have a separate block. */
    private List<HostBlocks.Block<Entry>> blocks() {
        var shared = new LinkedHashMap<String, List<Entry>>();
        var separate = new ArrayList<HostBlocks.Block<Entry>>();
        hostNames().forEach((host, ofHost) -> {
            if (all || host.equals(PlannedStep.CLUSTER)) {
                separate.addAll(HostBlocks.of(Map.of(host, host(host, ofHost))));
            } else {
                shared.put(host, host(host, ofHost));
            }
        });
        var blocks = new ArrayList<>(HostBlocks.of(shared));
        blocks.addAll(separate);
        return blocks;
    }

    // Hosts are in manifest order, followed by the cluster. A host without steps is included if it has up-to-date
    // steps.
    private Map<String, List<PlannedStep>> hostNames() {
        var byHost = new LinkedHashMap<String, List<PlannedStep>>();
        plan.hosts().forEach(host -> byHost.put(host, new ArrayList<>()));
        plan.steps()
                .forEach(step -> byHost.computeIfAbsent(step.host(), unknown -> new ArrayList<>())
                        .add(step));
        plan.kept().forEach(kept -> byHost.computeIfAbsent(kept.host(), unknown -> new ArrayList<>()));
        return byHost;
    }

    private List<Entry> host(String host, List<PlannedStep> steps) {
        if (steps.isEmpty() && plan.kind().repairsDrift()) {
            return List.of(); // A reconcile plan shows only the hosts that need changes.
        }
        var entries = new ArrayList<>(
                steps.stream().filter(this::shown).map(this::step).toList());
        // The counts differ by host, and would split the blocks that hosts share.
        if (kept.containsKey(host) && (all || entries.isEmpty())) {
            entries.add(Entry.note(kept(kept.get(host))));
        } else if (steps.isEmpty()
                && !plan.kind().isOneOff()
                && plan.blockers().isEmpty()
                && plan.findings().isEmpty()) {
            entries.add(Entry.note("nothing to do"));
        }
        return entries;
    }

    private boolean shown(PlannedStep step) {
        return all || !BOOKKEEPING.contains(step.name());
    }

    private List<String> render(List<Entry> entries) {
        var width =
                entries.stream().mapToInt(entry -> entry.title().length()).max().orElse(0);
        var lines = new ArrayList<String>();
        for (var entry : entries) {
            var title = entry.title() + " ".repeat(width - entry.title().length());
            lines.add(
                    entry.title().isEmpty()
                            ? ink.faint("  = " + entry.detail())
                            : "  " + entry.mark() + " " + title + "  " + ink.faint(entry.detail()));
            lines.addAll(entry.differences());
        }
        return lines;
    }

    private String kept(List<String> titles) {
        return all || titles.size() <= KEPT_NAMED
                ? "up to date: " + String.join(", ", titles)
                : titles.size() + " steps up to date";
    }

    private Entry step(PlannedStep step) {
        var mark = step.mayInterrupt() ? ink.attention("!") : ink.good("+");
        var objects = ObjectsText.applies(step);
        var values = new ValueChanges(step.reason(), objects ? List.of() : step.differences());
        var fields = differences && objects ? ObjectsText.differences(step, ink) : values.lines(ink);
        var interrupts = step.mayInterrupt() ? " (may interrupt services on the host)" : "";
        var reason = objects ? ObjectsText.reason(step) : values.summary();
        return new Entry(mark, step.title(), reason + interrupts + after(step), fields);
    }

    private String after(PlannedStep step) {
        var names = step.after().stream()
                .map(steps::get)
                .filter(Objects::nonNull)
                .map(other -> other.host() + ": " + other.title())
                .collect(Collectors.joining(", "));
        return names.isEmpty() ? "" : ", after " + names;
    }

    private List<String> memberChanges() {
        var changes = plan.stages().stream()
                .filter(stage -> stage.part().equals(Part.ETCD_MEMBERS))
                .map(stage -> "  " + stage.title())
                .toList();
        return changes.isEmpty()
                ? List.of()
                : Stream.concat(Stream.of("", ink.strong(Part.ETCD_MEMBERS.of() + ", one at a time")), changes.stream())
                        .toList();
    }

    /**
     * Lists the workers that are unavailable at the same time. An operator can change the batch size during the run.
     */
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
            lines.add("  " + HostNames.text(batches, " | ", all ? batches.size() : BATCHES_NAMED, "batches"));
        });
        return lines;
    }

    private List<String> warnings() {
        if (plan.warnings().isEmpty()) {
            return List.of();
        }
        var lines = new ArrayList<>(List.of("", ink.attention("Warnings")));
        WarningText.merged(plan.warnings(), plan.hosts(), all).forEach(warning -> lines.add("  - " + warning));
        return lines;
    }

    private List<String> blockers() {
        if (plan.blockers().isEmpty()) {
            return List.of();
        }
        var lines = new ArrayList<>(List.of("", ink.bad("This plan is blocked")));
        lines.addAll(BlockerText.lines(plan.blockers(), all));
        return lines;
    }

    private boolean resets() {
        return plan.kind().removesCluster();
    }

    private String summary() {
        if (plan.nothingToDo() && !plan.findings().isEmpty()) {
            return Count.of(plan.findings().size(), "finding") + ", no steps.";
        }
        if (plan.nothingToDo() && !plan.quarantined().isEmpty()) {
            return "Nothing to do on the other hosts. Quarantined: "
                    + HostNames.text(
                            plan.quarantined().keySet().stream().sorted().toList()) + ".";
        }
        if (plan.nothingToDo() && plan.kind().maintainsHosts()) {
            return "Nothing to do: no selected host of " + plan.cluster() + " needs a "
                    + plan.kind().verb() + ".";
        }
        if (plan.nothingToDo() && plan.kind().isOneOff()) {
            return "Nothing to do: the " + plan.kind().verb() + " operation is complete for " + plan.cluster() + ".";
        }
        if (plan.nothingToDo()) {
            return "Nothing to do: "
                    + (resets()
                            ? plan.cluster() + " is not installed on any of its hosts."
                            : plan.cluster() + " matches the manifest.");
        }
        var steps = plan.steps().count();
        var hosts = plan.steps()
                .map(PlannedStep::host)
                .filter(host -> !host.equals(PlannedStep.CLUSTER))
                .distinct()
                .count();
        var hidden = plan.steps().filter(step -> !shown(step)).count();
        return Count.of(steps, "step") + (hidden == 0 ? "" : " (" + hidden + " shown only with -v)") + " on "
                + Count.of(hosts, "host") + ", "
                + plan.kept().size() + " up to date"
                + (plan.blockers().isEmpty()
                        ? ""
                        : ", " + Count.of(plan.blockers().size(), "blocker"))
                + ". Plan " + Words.shortHash(plan.hash()) + ".";
    }
}
