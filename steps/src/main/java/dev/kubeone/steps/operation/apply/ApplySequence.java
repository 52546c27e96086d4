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
import dev.kubeone.steps.sequence.AfterOutage;
import dev.kubeone.steps.sequence.ClusterFindings;
import dev.kubeone.steps.sequence.EndpointChange;
import dev.kubeone.steps.step.Step;
import java.util.stream.Stream;

/** Converges a cluster to its manifest in one plan. {@link #outline} lists the phases in their order. */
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
                        HostRemoval.steps(),
                        Repair.steps(),
                        AfterOutage.steps(),
                        endpoint.steps())
                .flatMap(steps -> steps);
    }

    static boolean adopts(ClusterView view) {
        return view.options(RunKind.ApplyOptions.class).adoptKubeOne() && Ownership.isKubeOnes(view);
    }

    @Override
    public Outline outline(ClusterView view) {
        if (!onlyDrift && (Needs.of(view).creates() || InstallSequence.preparesOnly(view))) {
            return install.outline(view);
        }
        var phases = new Phases(view);
        phases.repairControlPlanes();
        phases.changeEndpoint();
        phases.adoptHosts();
        // A joining kubelet must not be newer than an API server.
        phases.upgradeNodes();
        phases.prepareRemovals();
        phases.configureAndJoinHosts();
        phases.checkCluster();
        phases.removeHosts();
        phases.awaitWorkloads();
        phases.reportFindings();
        return phases.outline.outline();
    }

    /** Each phase adds its stages, and leaves the state that the following phases plan with. */
    private final class Phases {
        private final OutlineBuilder outline;
        /** The cluster, after the repairs once they are planned. */
        private ClusterView view;
        /** The hosts that the run configures, with the facts that are expected after the upgrade. */
        private ClusterView configured;

        private Needs needs = new Needs(false, false, false);
        private boolean deletesNodes;

        private HostRemoval removal;

        Phases(ClusterView observed) {
            view = onlyDrift ? MixedEtcd.reliable(observed) : observed;
            configured = view;
            outline = new OutlineBuilder(view);
            removal = new HostRemoval(view, outline, install);
        }

        void repairControlPlanes() {
            if (!onlyDrift) {
                var repair = new Repair(view);
                repair.outline(outline);
                deletesNodes = repair.deletesNodes();
                view = repair.after();
                needs = Needs.of(view);
                removal = new HostRemoval(view, outline, install);
            }
        }

        void changeEndpoint() {
            if (!onlyDrift) {
                endpoint.outline(view, outline.at(view, ""));
                outline.at(view, "");
            }
        }

        /** A worker node that was down during the adoption is adopted when it returns. */
        void adoptHosts() {
            if (adopts(view) || (!onlyDrift && !Ownership.isForeign(view))) {
                adoption.adopt(view, outline);
            } else if (Ownership.isForeign(view)) {
                outline.found(ClusterFindings.notAdopted(view));
            }
        }

        void upgradeNodes() {
            var upgraded = needs.upgrades()
                    ? view.seeing(upgrade.move(nodes(), outline).facts())
                    : view;
            // If the run does not join hosts, a host that is not a node is reported as a finding.
            configured = needs.joins() ? upgraded : upgraded.only(nodes().hosts());
        }

        void prepareRemovals() {
            removal.begin();
        }

        void configureAndJoinHosts() {
            install.complete(configured, outline.at(configured, ""), needs.upgrades(), removal.successors());
        }

        void checkCluster() {
            var present = configured.without(removal.successors());
            var joined = Stream.concat(InstallSequence.waiting(present).stream(), removal.joinedEarlier().stream())
                    .toList();
            if (needs.joins() || !joined.isEmpty()) {
                install.checkJoined(outline.at(present, ""), joined);
            }
            install.checkDeployed(configured, outline.at(configured, ""), joined);
        }

        void removeHosts() {
            removal.finish();
        }

        void awaitWorkloads() {
            if (deletesNodes) {
                AfterOutage.outline(outline, "the pods of deleted Nodes have to be replaced");
            } else {
                AfterOutage.outline(view, outline);
            }
        }

        void reportFindings() {
            ClusterFindings.of(needs.joins() ? nodes().without(view.standIns()) : view)
                    .forEach(outline::found);
        }

        private ClusterView nodes() {
            var waiting = InstallSequence.waiting(view);
            return view.only(view.hosts().stream()
                    .filter(host -> !waiting.contains(host))
                    .toList());
        }
    }
}
