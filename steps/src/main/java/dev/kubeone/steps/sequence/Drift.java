package dev.kubeone.steps.sequence;

import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.model.plan.Finding;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.controlplane.CheckControlPlane;
import dev.kubeone.steps.feature.Feature;
import dev.kubeone.steps.feature.Phase;
import dev.kubeone.steps.index.Features;
import dev.kubeone.steps.operation.OutlineBuilder;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.step.ClusterStep;
import dev.kubeone.steps.step.HostStep;
import java.util.List;
import java.util.Optional;

/**
 * What nodes and the cluster lack of what the manifest wants: brought back where that is asked for, a finding otherwise.
 * One host after the other, control planes first, so that nothing is ever down twice.
 */
public final class Drift {
    /** In the order in which they are carried out on a host. */
    private static final List<Phase> ON_HOSTS =
            List.of(Phase.PREPARE, Phase.RESTORE, Phase.CONTROL_PLANE, Phase.MEMBER);

    private final CheckControlPlane gate;
    private final ClusterView view;
    private final OutlineBuilder outline;
    private final boolean moved;

    /**
     * @param view the picture before this part of the plan
     * @param moved whether an earlier part has moved control planes, and planned gates behind each
     */
    public Drift(CheckControlPlane gate, ClusterView view, OutlineBuilder outline, boolean moved) {
        this.gate = gate;
        this.view = view;
        this.outline = outline;
        this.moved = moved;
    }

    public void outline() {
        hosts();
        cluster();
        if (view.facts().api().reachable()) {
            new MachineStages(view, outline).outline();
        }
    }

    /** What is brought back on hosts. */
    public void hosts() {
        allControlPlanes(Phase.TRUST, "Renew expired or untrusted certificates");
        allControlPlanes(Phase.BEFORE_CONTROL_PLANES, "Decrypt Secrets in etcd");
        hosts("control planes", view.controlPlanesLeaderFirst());
        allControlPlanes(Phase.AFTER_CONTROL_PLANES, "Encrypt Secrets in etcd");
        hosts("workers", view.workers());
    }

    private void hosts(String which, List<HostView> hosts) {
        var stage = outline.stage("Reconcile " + which);
        var oneByOne = stage.lane(which + ", one by one");
        hosts.stream().filter(Drift::isNode).forEach(host -> host(oneByOne, host));
        oneByOne.end().end();
    }

    private void host(OutlineBuilder.LaneBuilder oneByOne, HostView host) {
        var interrupts = false;
        for (var phase : ON_HOSTS) {
            for (var placed : placed(phase)) {
                var needed = placed.step().needed(view, host);
                if (needed.isEmpty() && !placed.step().wanted(view, host)) {
                    continue;
                }
                var fix = fix(
                        placed.feature().drift(),
                        needed,
                        host.name(),
                        placed.step().title());
                interrupts |= fix.filter(step -> step.mayInterrupt() && !outline.does(step))
                        .isPresent();
                oneByOne.planned(fix);
            }
        }
        if (interrupts && host.controlPlane()) {
            oneByOne.planned(
                    moved ? gate.planned(view, host, members(), "drift") : gate.planned(view, host, members()));
        }
    }

    /**
     * What every one has done before the next phase: they write Secrets encrypted only when all can read them so. Members that no
     * longer trust each other come back together, so that their only gate stands behind the last.
     */
    private void allControlPlanes(Phase phase, String title) {
        var stage = outline.stage(title);
        var oneByOne = stage.lane("control planes, one by one");
        var last = Optional.<PlannedStep>empty();
        for (var host : view.controlPlanesLeaderFirst()) {
            for (var placed : placed(phase)) {
                var step = placed.step();
                var needed = step.needed(view, host);
                if (needed.isPresent() && host.observed()) {
                    var fix = fix(placed.feature().drift(), needed, host.name(), step.title());
                    var check = fix.flatMap(planned -> gate.planned(view, host, members(), step.name()));
                    oneByOne.planned(fix);
                    if (phase == Phase.TRUST) {
                        last = check.isPresent() ? check : last;
                    } else {
                        oneByOne.planned(check);
                    }
                }
            }
        }
        oneByOne.planned(last).end().end();
    }

    /** What is brought back in the cluster. */
    public void cluster() {
        if (!view.facts().api().reachable()) {
            return;
        }
        var lane = outline.stage("Reconcile addons").lane("addons");
        Features.ALL.forEach(feature -> feature.onCluster().forEach(step -> cluster(lane, feature.drift(), step)));
        lane.end().end();
    }

    private void cluster(OutlineBuilder.LaneBuilder lane, DriftKind kind, ClusterStep<?> step) {
        var needed = step.all(view);
        needed.forEach(each -> lane.planned(fix(kind, Optional.of(each), PlannedStep.CLUSTER, step.title())));
        if (needed.isEmpty() && step.wanted(view)) {
            outline.kept(PlannedStep.CLUSTER, step.title());
        }
    }

    /** The step if it is to be carried out; else it becomes a finding. */
    private Optional<PlannedStep> fix(DriftKind kind, Optional<PlannedStep> needed, String host, String title) {
        if (needed.isEmpty()) {
            outline.kept(host, title);
        } else if (!view.fixes(kind)) {
            outline.found(finding(kind, needed.get()));
            return Optional.empty();
        }
        return needed;
    }

    private Finding finding(DriftKind kind, PlannedStep step) {
        return Finding.of(
                step.id(),
                kind,
                step.host(),
                step.why(),
                step.title() + (step.mayInterrupt() ? " (may interrupt services on the host)" : ""),
                FindingTimes.since(view, step.id()));
    }

    private int members() {
        return LeavingHosts.members(view);
    }

    private static boolean isNode(HostView host) {
        return host.observed() && host.member();
    }

    private static List<Placed> placed(Phase phase) {
        return Features.ALL.stream()
                .flatMap(feature -> feature.onHosts().stream()
                        .filter(on -> on.phase() == phase)
                        .map(on -> new Placed(feature, on.step())))
                .toList();
    }

    private record Placed(Feature feature, HostStep<?> step) {}
}
