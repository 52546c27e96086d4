package dev.kubeone.steps.sequence;

import dev.kubeone.model.messages.AddonScope;
import dev.kubeone.model.plan.Difference;
import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.model.plan.Finding;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.controlplane.CheckControlPlane;
import dev.kubeone.steps.drain.Drained;
import dev.kubeone.steps.feature.Feature;
import dev.kubeone.steps.feature.HostPhase;
import dev.kubeone.steps.index.FeatureIndex;
import dev.kubeone.steps.operation.OutlineBuilder;
import dev.kubeone.steps.operation.Phase;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HeldComponents;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.step.ClusterStep;
import dev.kubeone.steps.step.HostStep;
import dev.kubeone.steps.versions.PendingUpgrade;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Plans the repair of drift on nodes and in the cluster. Drift that the run does not fix is reported as a finding.
 * Hosts are repaired one at a time, control plane first, so that at most one is disrupted.
 */
public final class Drift {
    /** The phases in execution order. */
    private static final List<HostPhase> ON_HOSTS =
            List.of(HostPhase.PREPARE, HostPhase.RESTORE, HostPhase.CONTROL_PLANE, HostPhase.MEMBER);

    /** A host that leaves gets only what the joining control planes inherit. */
    private static final List<HostPhase> ON_STAND_INS = List.of(HostPhase.RESTORE, HostPhase.CONTROL_PLANE);

    private static final CheckControlPlane GATE = new CheckControlPlane();

    private final ClusterView view;
    private final OutlineBuilder outline;
    private final boolean upgraded;

    private Drift(ClusterView view, OutlineBuilder outline, boolean upgraded) {
        this.view = view;
        this.outline = outline;
        this.upgraded = upgraded;
    }

    /** Makes the following phases repair every kind of drift, whatever the request selects. */
    public static Phase fixEveryKind() {
        return Phase.viewing(ClusterView::fixingAll);
    }

    /** @param upgrades whether a run that observed this view first upgrades the control planes, with a gate after each */
    public static Phase configureNodes(Predicate<ClusterView> upgrades) {
        return Phase.of((view, outline) -> new Drift(view, outline, upgrades.test(outline.observed())).hosts())
                .sharingSteps()
                .onNodes();
    }

    /** Follows the joins, because it needs all members. Stand-ins would restart theirs only to leave. */
    public static Phase protectEtcd() {
        return Phase.of((view, outline) -> {
                    var joined = view.without(new LeavingHosts(view).successors());
                    new Drift(joined, outline, false).allControlPlanes(HostPhase.AFTER_JOINS, "Protect etcd members");
                })
                .sharingSteps()
                .when(view -> view.toInitialise().isEmpty() && view.standIns().isEmpty());
    }

    /** A new cluster gets its addons while its hosts join. */
    public static Phase reconcileAddons() {
        return Phase.of((view, outline) -> new Drift(view, outline, false).cluster())
                .sharingSteps()
                .onNodes()
                .when(view ->
                        view.toInitialise().isEmpty() && view.facts().api().reachable());
    }

    private void hosts() {
        allControlPlanes(HostPhase.TRUST, "Renew expired or untrusted certificates");
        allControlPlanes(HostPhase.BEFORE_CONTROL_PLANES, "Decrypt Secrets in etcd");
        hosts("control planes", view.controlPlanesLeaderFirst());
        allControlPlanes(HostPhase.AFTER_CONTROL_PLANES, "Encrypt Secrets in etcd");
        hosts("workers", view.workers());
    }

    private void hosts(String which, List<HostView> hosts) {
        var oneByOne = outline.stage("Reconcile " + which).lane(which + ", one by one");
        for (var host : hosts.stream().filter(Drift::isNode).toList()) {
            awaitedUpgrade(host).ifPresentOrElse(outline::found, () -> host(oneByOne, host));
        }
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
                var pending = fix.filter(step -> !outline.contains(step));
                interrupts |= pending.filter(PlannedStep::mayInterrupt).isPresent();
                pending.ifPresent(step -> oneByOne.add(Drained.withDrainIfNeeded(view, host, placed.step(), step)));
            }
        }
        if (interrupts && host.controlPlane()) {
            oneByOne.add(upgraded ? GATE.planned(view, host, members(), "drift") : GATE.planned(view, host, members()));
        }
    }

    /**
     * Completes a phase on all control plane nodes before the next. For example, Secrets are encrypted only after all
     * nodes can decrypt them. Members that no longer trust each other recover together, so they share one gate after
     * the last node.
     */
    private void allControlPlanes(HostPhase phase, String title) {
        var oneByOne = outline.stage(title).lane("control planes, one by one");
        var last = Optional.<PlannedStep>empty();
        for (var host : view.controlPlanesLeaderFirst()) {
            for (var placed : placed(phase)) {
                var step = placed.step();
                var needed = step.needed(view, host);
                if (needed.isPresent() && host.observed()) {
                    var fix = fix(placed.feature().drift(), needed, host.name(), step.title());
                    var check = fix.flatMap(planned -> GATE.planned(view, host, members(), step.name()));
                    oneByOne.add(fix);
                    if (phase == HostPhase.TRUST) {
                        last = check.isPresent() ? check : last;
                    } else {
                        oneByOne.add(check);
                    }
                }
            }
        }
        oneByOne.add(last);
    }

    private void cluster() {
        var lane = outline.stage("Reconcile addons").lane("addons");
        FeatureIndex.ALL.forEach(feature -> feature.onCluster().forEach(step -> cluster(lane, feature.drift(), step)));
    }

    private void cluster(OutlineBuilder.LaneBuilder lane, DriftKind kind, ClusterStep<?> step) {
        var needed = step.all(view);
        needed.forEach(each -> HeldComponents.of(view, each.subject())
                .ifPresentOrElse(
                        why -> outline.found(Finding.of(
                                each.id(),
                                kind,
                                each.host(),
                                List.of(Difference.because(why.why())),
                                why.next(),
                                FindingTimes.since(view, each.id()))),
                        () -> lane.add(fix(kind, Optional.of(each), PlannedStep.CLUSTER, step.title()))));
        if (needed.isEmpty() && step.wanted(view)) {
            outline.kept(PlannedStep.CLUSTER, step.title());
        }
    }

    /** Returns the step if the run fixes this kind of drift or has planned it already; otherwise records a finding. */
    private Optional<PlannedStep> fix(DriftKind kind, Optional<PlannedStep> needed, String host, String title) {
        if (needed.isEmpty()) {
            outline.kept(host, title);
        } else if (!outline.contains(needed.get())
                && (!view.fixes(kind)
                        || !view.options(AddonScope.class).includes(needed.get().subject()))) {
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

    private static List<Placed> placed(HostPhase phase) {
        return FeatureIndex.ALL.stream()
                .flatMap(feature -> feature.onHosts().stream()
                        .filter(on -> on.phase() == phase)
                        .map(on -> new Placed(feature, on.step())))
                .toList();
    }

    private record Placed(Feature feature, HostStep<?> step) {}
}
