package dev.kubeone.steps.plan;

import dev.kubeone.catalog.os.OsCatalog;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.model.plan.PlanBuilder;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.feature.Features;
import dev.kubeone.steps.guards.Guard;
import dev.kubeone.steps.guards.Guards;
import dev.kubeone.steps.guards.UnhealthyComponents;
import dev.kubeone.steps.planning.ClusterView;
import dev.kubeone.steps.planning.Quarantine;
import dev.kubeone.steps.sequence.ApplySequence;
import dev.kubeone.steps.sequence.Sequence;
import dev.kubeone.steps.sequence.Sequences;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Makes the plan of a run. Pure: the same picture gives the same plan, down to its hash. */
public final class Planner {
    private final OsCatalog catalog;

    public Planner(OsCatalog catalog) {
        this.catalog = catalog;
    }

    /** @param kind what is asked for; the plan of an apply is called by what it mostly does */
    public Plan plan(RunKind kind, ClusterView view) {
        var upgrade = Quarantine.of(view);
        return switch (kind) {
            case APPLY -> Needs.of(upgrade.view()).upgrades() ? apply(upgrade) : apply(Quarantine.none(view));
            case UPGRADE -> plan(kind, guards(kind, false), upgrade, Sequences.of(kind));
            default -> plan(kind, guards(kind, false), Quarantine.none(view), Sequences.of(kind));
        };
    }

    private Plan apply(Quarantine quarantine) {
        var needs = Needs.of(quarantine.view());
        var sequence = new ApplySequence(needs.creates(), needs.upgrades(), needs.joins());
        return plan(needs.kind(), guards(needs.kind(), needs.joins()), quarantine, sequence);
    }

    private List<Guard> guards(RunKind kind, boolean joins) {
        return Stream.concat(
                        Guards.of(kind, joins, catalog).stream(),
                        Features.ALL.stream().flatMap(feature -> feature.guards(kind).stream()))
                .toList();
    }

    private static Plan plan(RunKind kind, List<Guard> guards, Quarantine quarantine, Sequence sequence) {
        var view = quarantine.view();
        var blockers =
                guards.stream().flatMap(guard -> guard.blockers(view).stream()).toList();
        // Steps read facts that a blocked host may not have given.
        var outline = blockers.isEmpty() ? sequence.outline(view) : Sequence.Outline.EMPTY;
        var found = outline.findings().stream()
                .flatMap(finding -> Stream.of(finding.what(), finding.what() + " → " + finding.next()))
                .toList();
        var warnings = Stream.of(
                        guards.stream().flatMap(guard -> guard.warnings(view).stream()),
                        outsideWindows(view),
                        quarantine.warnings())
                .flatMap(texts -> texts)
                .filter(text -> !found.contains(text))
                .toList();
        var unsigned = PlanBuilder.builder()
                .kind(kind)
                .cluster(view.manifest().name())
                .kubernetesVersion(view.version())
                .hosts(view.manifest().hosts().stream()
                        .map(HostConfig::displayName)
                        .toList())
                .stages(outline.stages())
                .kept(outline.kept())
                .blockers(blockers)
                .warnings(warnings)
                .findings(outline.findings())
                .hash("")
                .rollout(outline.rollout())
                .quarantined(blockers.isEmpty() ? quarantine.hosts() : Map.of())
                .build();
        // Symptoms count restarts and name containers: with them no plan would be the same when it is approved.
        var symptoms = new UnhealthyComponents().warnings(view);
        var lasting = warnings.stream().filter(text -> !symptoms.contains(text)).toList();
        return unsigned.signed(
                PlanDigest.of(PlanBuilder.builder(unsigned).warnings(lasting).build()));
    }

    private static Stream<String> outsideWindows(ClusterView view) {
        return view.reportUntilMs() == 0
                ? Stream.of()
                : Stream.of("outside the maintenance windows nothing is fixed; the next one opens at "
                        + Instant.ofEpochMilli(view.reportUntilMs()));
    }
}
