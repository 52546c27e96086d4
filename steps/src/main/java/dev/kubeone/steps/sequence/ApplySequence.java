package dev.kubeone.steps.sequence;

import dev.kubeone.steps.planning.ClusterView;
import dev.kubeone.steps.step.Step;
import java.util.List;
import java.util.stream.Stream;

/**
 * Makes a cluster as its manifest says: all that is missing, in one plan. Nodes move to the version first, for no host may
 * join with a kubelet newer than an API server; then hosts join; then what has drifted is brought back; then hosts leave.
 */
public final class ApplySequence implements Sequence {
    private final InstallSequence install = new InstallSequence();
    private final UpgradeSequence upgrade = new UpgradeSequence();
    private final boolean creates;
    private final boolean upgrades;
    private final boolean joins;

    /**
     * @param creates there is no cluster yet
     * @param upgrades nodes run another version than the manifest wants
     * @param joins hosts of the manifest are no nodes yet
     */
    public ApplySequence(boolean creates, boolean upgrades, boolean joins) {
        this.creates = creates;
        this.upgrades = upgrades;
        this.joins = joins;
    }

    @Override
    public Stream<Step<?>> steps() {
        return Stream.of(install.steps(), upgrade.steps(), LeavingHosts.steps()).flatMap(steps -> steps);
    }

    @Override
    public Outline outline(ClusterView view) {
        if (creates) {
            return install.outline(view);
        }
        var outline = new OutlineBuilder(view);
        var waiting = InstallSequence.waiting(view);
        var nodes = view.only(
                view.hosts().stream().filter(host -> !waiting.contains(host)).toList());
        var picture = upgrades ? view.seeing(upgrade.move(nodes, outline).facts()) : view;
        // A host that nobody asked to join is a finding.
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
