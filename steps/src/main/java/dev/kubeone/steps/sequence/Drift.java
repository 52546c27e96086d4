package dev.kubeone.steps.sequence;

import dev.kubeone.model.messages.AddonScope;
import dev.kubeone.model.plan.Difference;
import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.model.plan.Finding;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.controlplane.CheckControlPlane;
import dev.kubeone.steps.drain.Drained;
import dev.kubeone.steps.feature.Feature;
import dev.kubeone.steps.feature.Phase;
import dev.kubeone.steps.index.Features;
import dev.kubeone.steps.operation.OutlineBuilder;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.step.ClusterStep;
import dev.kubeone.steps.step.HostStep;
import dev.kubeone.steps.versions.PendingUpgrade;
import java.util.List;
import java.util.Optional;

/**
 * Plans the repair of drift on nodes and in the cluster. Drift that the run does not fix is reported as a finding.
 * Hosts are repaired one at a time, control plane first, so that at most one is disrupted.
 */
public final class Drift {
    /** The phases in execution order. */
    private static final List<Phase> ON_HOSTS =
            List.of(Phase.PREPARE, Phase.RESTORE, Phase.CONTROL_PLANE, Phase.MEMBER);

    /** A host that leaves gets only what the joining control planes inherit. */
    private static final List<Phase> ON_STAND_INS = List.of(Phase.RESTORE, Phase.CONTROL_PLANE);

    private final CheckControlPlane gate;
    private final ClusterView view;
    private final OutlineBuilder outline;
    private final boolean moved;

    /**
     * @param view the view before this part of the plan
     * @param moved whether an earlier part upgraded the control plane nodes and planned a gate after each
     */
    public Drift(CheckControlPlane gate, ClusterView view, OutlineBuilder outline, boolean moved) {
        this.gate = gate;
        this.view = view;
        this.outline = outline;
        this.moved = moved;
    }

    public void outline() {
        hosts();
        afterJoins();
        cluster();
        if (view.facts().api().reachable()) {
            new MachineStages(view, outline).outline();
        }
    }

    /** Plans the repairs on hosts. */
    public void hosts() {
        allControlPlanes(Phase.TRUST, "Renew expired or untrusted certificates");
        allControlPlanes(Phase.BEFORE_CONTROL_PLANES, "Decrypt Secrets in etcd");
        hosts("control planes", view.controlPlanesLeaderFirst());
        allControlPlanes(Phase.AFTER_CONTROL_PLANES, "Encrypt Secrets in etcd");
        hosts("workers", view.workers());
    }

    /** Plans the repairs that need all etcd members. */
    public void afterJoins() {
        // Stand-ins would restart their members only to leave.
        if (view.standIns().isEmpty()) {
            allControlPlanes(Phase.AFTER_JOINS, "Protect etcd members");
        }
    }

    private void hosts(String which, List<HostView> hosts) {
        var stage = outline.stage("Reconcile " + which);
        var oneByOne = stage.lane(which + ", one by one");
        for (var host : hosts.stream().filter(Drift::isNode).toList()) {
            awaitedUpgrade(host).ifPresentOrElse(outline::found, () -> host(oneByOne, host));
        }
        oneByOne.end().end();
    }

    /** Only an upgrade may change such a node. Repairing its packages would skip the upgrade's guards and steps. */
    private Optional<Finding> awaitedUpgrade(HostView host) {
        var id = host.name() + "/upgrade";
        return PendingUpgrade.of(view, host)
                .map(why -> Finding.of(
                        id,
                        DriftKind.packages,
                        host.name(),
                        List.of(Difference.because(why)),
                        "run kubeone-client start-upgrade",
                        FindingTimes.since(view, id)));
    }

    private void host(OutlineBuilder.LaneBuilder oneByOne, HostView host) {
        var interrupts = false;
        for (var phase : view.standsIn(host) ? ON_STAND_INS : ON_HOSTS) {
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
                // An upgrade may have planned the step already, within its own drain.
                var pending = fix.filter(step -> !outline.does(step));
                interrupts |= pending.filter(PlannedStep::mayInterrupt).isPresent();
                pending.ifPresent(
                        step -> Drained.around(view, host, placed.step(), step).forEach(oneByOne::planned));
            }
        }
        if (interrupts && host.controlPlane()) {
            oneByOne.planned(
                    moved ? gate.planned(view, host, members(), "drift") : gate.planned(view, host, members()));
        }
    }

    /**
     * Completes a phase on all control plane nodes before the next. For example, Secrets are encrypted only after all
     * nodes can decrypt them. Members that no longer trust each other recover together, so they share one gate after
     * the last node.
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

    /** Plans the repairs of cluster objects. */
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

    /** Returns the step if the run fixes this kind of drift; otherwise records a finding. */
    private Optional<PlannedStep> fix(DriftKind kind, Optional<PlannedStep> needed, String host, String title) {
        if (needed.isEmpty()) {
            outline.kept(host, title);
        } else if (!view.fixes(kind)
                || !view.options(AddonScope.class).includes(needed.get().subject())) {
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
