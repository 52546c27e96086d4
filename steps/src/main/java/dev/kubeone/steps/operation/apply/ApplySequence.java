package dev.kubeone.steps.operation.apply;

import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.adoption.Ownership;
import dev.kubeone.steps.operation.OutlineBuilder;
import dev.kubeone.steps.operation.Sequence;
import dev.kubeone.steps.operation.adopt.AdoptSequence;
import dev.kubeone.steps.operation.install.InstallSequence;
import dev.kubeone.steps.operation.upgrade.UpgradeSequence;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.repair.MixedEtcd;
import dev.kubeone.steps.repair.Repair;
import dev.kubeone.steps.sequence.ClusterFindings;
import dev.kubeone.steps.sequence.EndpointChange;
import dev.kubeone.steps.sequence.LeavingHosts;
import dev.kubeone.steps.step.Step;
import java.util.List;
import java.util.stream.Stream;

/**
 * Converges a cluster to its manifest in one plan. After any repair and any change of the endpoint, it upgrades nodes, because a joining kubelet must not be newer
 * than an API server. It then joins hosts, repairs drift and removes hosts.
 */
public final class ApplySequence implements Sequence {
    private final AdoptSequence adoption = new AdoptSequence();
    private final InstallSequence install = new InstallSequence();
    private final UpgradeSequence upgrade = new UpgradeSequence();
    private final EndpointChange endpoint = new EndpointChange();
    private final boolean onlyDrift;

    private ApplySequence(boolean onlyDrift) {
        this.onlyDrift = onlyDrift;
    }

    static ApplySequence toApply() {
        return new ApplySequence(false);
    }

    /** Changes neither versions nor the membership. */
    public static ApplySequence toReconcile() {
        return new ApplySequence(true);
    }

    @Override
    public Stream<Step<?>> steps() {
        return Stream.of(
                        adoption.steps(),
                        install.steps(),
                        upgrade.steps(),
                        LeavingHosts.steps(),
                        Repair.steps(),
                        endpoint.steps())
                .flatMap(steps -> steps);
    }

    static boolean adopts(ClusterView view) {
        return view.options(RunKind.ApplyOptions.class).adoptKubeOne() && Ownership.isKubeOnes(view);
    }

    @Override
    public Outline outline(ClusterView view) {
        var outline = new OutlineBuilder(view);
        if (onlyDrift) {
            var reliable = MixedEtcd.reliable(view);
            return converge(reliable, new Needs(false, false, false), outline.at(reliable, ""));
        }
        if (Needs.of(view).creates() || InstallSequence.preparesOnly(view)) {
            return install.outline(view);
        }
        var repair = new Repair(view);
        repair.outline(outline);
        var after = repair.after();
        endpoint.outline(after, outline.at(after, ""));
        return converge(after, Needs.of(after), outline.at(after, ""));
    }

    private Outline converge(ClusterView view, Needs needs, OutlineBuilder outline) {
        var upgrades = needs.upgrades();
        var joins = needs.joins();
        // A worker that was down during the adoption is adopted when it returns.
        if (adopts(view) || (!onlyDrift && !Ownership.isForeign(view))) {
            adoption.adopt(view, outline);
        } else if (Ownership.isForeign(view)) {
            outline.found(ClusterFindings.notAdopted(view));
        }
        var waiting = InstallSequence.waiting(view);
        var nodes = view.only(
                view.hosts().stream().filter(host -> !waiting.contains(host)).toList());
        var picture = upgrades ? view.seeing(upgrade.move(nodes, outline).facts()) : view;
        // If the run does not join hosts, a host that is not a node is reported as a finding.
        var present = joins ? picture : picture.only(nodes.hosts());
        install.complete(present, outline.at(present, ""), upgrades);
        if (joins) {
            install.checkJoined(outline, waiting);
        }
        install.checkDeployed(present, outline, joins ? waiting : List.of());
        new LeavingHosts(view).outline(outline);
        ClusterFindings.of(joins ? nodes : view).forEach(outline::found);
        return outline.outline();
    }
}
