package dev.kubeone.steps.repair;

import dev.kubeone.model.messages.RunScope;
import dev.kubeone.model.plan.Blocker;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.adoption.Ownership;
import dev.kubeone.steps.drain.DrainNode;
import dev.kubeone.steps.etcd.EtcdCheck.Member;
import dev.kubeone.steps.etcd.space.FullEtcd;
import dev.kubeone.steps.nodes.RemoveNode;
import dev.kubeone.steps.operation.OutlineBuilder;
import dev.kubeone.steps.operation.Phase;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.HostGuard;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.plan.Problem;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The first part of an apply: removes etcd members that cannot continue, frees a full etcd, and resets the nodes that
 * must join again. The rest of the plan is computed from {@link #after()}, where they are ordinary new hosts.
 */
public final class Repair {
    private static final RemoveEtcdMember REMOVE_MEMBER = new RemoveEtcdMember();
    private static final DrainNode DRAIN = new DrainNode();
    private static final ResetNode RESET = new ResetNode();
    private static final RemoveNode REMOVE_NODE = new RemoveNode();
    private static final FullEtcd FULL = new FullEtcd();
    private static final String UNLISTED = "it is down and belongs to no host in the manifest";

    private final ClusterView view;
    private final Diagnosis diagnosis;
    private final Optional<HostView> intact;
    private final List<Defect> found;
    private final List<Defect> defects;
    private final List<Member> abandoned;
    private final List<String> lostNodes;
    private final boolean full;

    public Repair(ClusterView observed) {
        this.view = MixedEtcd.reliable(observed);
        this.diagnosis = new Diagnosis(view);
        this.found = diagnosis.defects();
        this.intact = diagnosis.intact(found);
        var possible = intact.isPresent() && !view.options(RunScope.class).prepareOnly() && !Ownership.isForeign(view);
        this.defects = possible ? found : List.of();
        this.abandoned = possible && view.removesHosts() ? diagnosis.abandoned() : List.of();
        this.lostNodes = possible ? diagnosis.lostNodes() : List.of();
        this.full = possible && FULL.applies(view);
    }

    public static Phase repairNodes() {
        Phase phase = (view, release, outline) -> {
            var repair = new Repair(view);
            repair.intact.ifPresent(on -> repair.outline(outline, on));
            return repair.after();
        };
        return phase.sharingSteps();
    }

    /** Returns the predicted view after the repair. */
    public ClusterView after() {
        return defects.isEmpty() && abandoned.isEmpty() && lostNodes.isEmpty() && !full
                ? view
                : view.seeing(new FactsAfterRepair(view, resets(), members(), nodes().toList(), full).facts());
    }

    public boolean deletesNodes() {
        return nodes().findAny().isPresent();
    }

    private void outline(OutlineBuilder outline, HostView on) {
        var members = outline.stage("Remove etcd members").lane("etcd");
        abandoned.forEach(member -> members.add(REMOVE_MEMBER.planned(on, member, UNLISTED)));
        // Removing the members that are down first never lowers the margin of the quorum.
        defects.stream()
                .sorted(Comparator.comparing(
                        defect -> defect.member().filter(diagnosis::isUp).isPresent()))
                .forEach(defect -> members.add(
                        defect.member().flatMap(member -> REMOVE_MEMBER.planned(on, member, defect.why()))));

        if (full) {
            outline.stage("Free space in etcd").lane("etcd").add(FULL.planned(view));
        }

        var hosts = outline.stage("Reset nodes that join again").lane("nodes, one by one");
        resets().forEach(defect -> {
            if (defect.drains()) {
                hosts.add(DRAIN.planned(
                        defect.host(), "the node is reset", view.manifest().drain(), Optional.empty()));
            }
            hosts.add(RESET.planned(defect.host(), defect.why()));
            if (defect.drains()) {
                // The node is gone, and the workload gates pass, before the next one is drained.
                hosts.add(removal(defect.host().nodeName(), on));
            }
        });
        nodes().forEach(node -> hosts.add(removal(node, on)));
    }

    private Optional<PlannedStep> removal(String node, HostView on) {
        return REMOVE_NODE.planned(
                hostOf(node).orElse(on), node, "its labels and annotations are lost unless the manifest has them");
    }

    private Optional<HostView> hostOf(String node) {
        return view.servingHosts().stream()
                .filter(host -> host.nodeName().equals(node))
                .findFirst();
    }

    /** Nodes that cannot be drained come first, because they can disturb the API. */
    private List<Defect> resets() {
        return defects.stream()
                .filter(Defect::resets)
                .sorted(Comparator.comparing(Defect::drains))
                .toList();
    }

    private List<Member> members() {
        return Stream.concat(abandoned.stream(), defects.stream().flatMap(defect -> defect.member().stream()))
                .toList();
    }

    /** A reachable host that is being removed keeps its Node until it has been reset. */
    private Stream<String> nodes() {
        var kept = Stream.concat(view.servingHosts().stream(), view.leaving().stream())
                .filter(host -> host.member()
                        && defects.stream().noneMatch(defect -> defect.host().equals(host)))
                .map(HostView::nodeName)
                .toList();
        return Stream.of(
                        abandoned.stream().map(Member::name),
                        defects.stream().flatMap(Defect::nodes),
                        lostNodes.stream())
                .flatMap(names -> names)
                .filter(name -> !name.isEmpty() && !kept.contains(name))
                .distinct();
    }

    /** Returns the guards of the repair, followed by the others, which check the view after it. */
    public List<Guard> guards(List<Guard> others) {
        var after = after();
        return Stream.concat(
                        Stream.of(HostGuard.of("EndpointSurvives", this::isEndpoint)),
                        others.stream().<Guard>map(guard -> new Predicted(guard, after)))
                .toList();
    }

    private Optional<Problem> isEndpoint(ClusterView seen, HostView host) {
        var endpoint = seen.manifest().apiEndpoint().host();
        var config = host.config();
        return defects.stream()
                .filter(defect -> defect.host().name().equals(host.name()) && host.controlPlane())
                .filter(any -> seen.manifest().apiEndpoint().port() == 6443)
                .filter(any ->
                        List.of(config.publicAddress(), config.privateAddress()).contains(endpoint))
                .findFirst()
                .map(
                        defect -> new Problem(
                                defect.why() + ", but it cannot join again because the API endpoint is its own address",
                                "set apiEndpoint.virtualIP, or set apiEndpoint.host to a load balancer; then run kubeone-client apply"));
    }

    /** Returns what a repair would do about the host. */
    public Optional<Problem> problem(HostView host) {
        return found.stream()
                .filter(defect -> defect.host().name().equals(host.name()))
                .findFirst()
                .map(defect -> new Problem(
                        defect.why(),
                        intact.isPresent()
                                ? "run kubeone-client apply to join the host again"
                                : "no other control plane is intact; run kubeone-client backup create while etcd still runs,"
                                        + " then kubeone-client restore"));
    }

    private record Predicted(Guard guard, ClusterView after) implements Guard {
        @Override
        public String name() {
            return guard.name();
        }

        @Override
        public List<Blocker> blockers(ClusterView view) {
            return guard.blockers(after);
        }

        @Override
        public List<String> warnings(ClusterView view) {
            return guard.warnings(after);
        }
    }
}
