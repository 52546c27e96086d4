package dev.kubeone.steps.operation.reset;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.catalog.os.OsCatalog;
import dev.kubeone.model.facts.ApiFacts;
import dev.kubeone.model.facts.ClusterFacts;
import dev.kubeone.model.facts.FormerHosts;
import dev.kubeone.model.facts.ProviderResource;
import dev.kubeone.model.facts.ProviderResource.Kind;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.Example;
import dev.kubeone.steps.UpgradeExample;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.DesiredCluster;
import dev.kubeone.steps.planner.Planner;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ProviderResourcesPlanTest {
    private static final List<ProviderResource> RESOURCES = List.of(
            new ProviderResource(Kind.VOLUME, "shop/data", "pvc-1"),
            new ProviderResource(Kind.LOAD_BALANCER, "shop/web", ""));

    private final ClusterView running = UpgradeExample.at("1.34.4").wanted();
    private final ApiFacts api =
            running.facts().api().toBuilder().providerResources(RESOURCES).build();

    @Test
    void listsVolumesAndThenLoadBalancersRightAfterTheBackup() {
        assertThat(plan(api, true, true).steps().skip(1).limit(2))
                .extracting(step -> step.differences().get(0).path())
                .containsExactly("PersistentVolumeClaim shop/data (volume pvc-1)", "Service shop/web");
    }

    @Test
    void removesOnlyWhatWasRequested() {
        assertThat(removals(plan(api, false, false))).isEmpty();
        assertThat(removals(plan(api, true, false))).containsExactly("shop/data");
        assertThat(removals(plan(api, false, true))).containsExactly("shop/web");
        assertThat(removals(plan(running.facts().api(), true, true))).isEmpty();
    }

    @Test
    void anUnavailableApiBlocksOnlyARequestedRemoval() {
        var down = ApiFacts.NONE.toBuilder().problem("connection refused").build();

        assertThat(plan(down, true, false).blockers())
                .singleElement()
                .satisfies(blocker -> assertThat(blocker.why()).startsWith("volumes cannot be deleted"));
        assertThat(plan(down, false, false).blockers()).isEmpty();
    }

    @Test
    void aClusterWithoutControlPlanesNeedsNoApi() {
        assertThat(plan(ApiFacts.NONE, true, true).blockers()).isEmpty();
    }

    private Plan plan(ApiFacts observed, boolean volumes, boolean loadBalancers) {
        var options = RunOptions.of(new RunKind.ResetOptions(false, false, volumes, loadBalancers));
        return Planner.plan(
                RunKind.RESET,
                ClusterView.of(
                        DesiredCluster.of(running.manifest(), Example.COMPONENTS)
                                .with(options),
                        new ClusterFacts(running.facts().hosts(), observed, FormerHosts.NONE),
                        OsCatalog.shipped()));
    }

    private static Stream<String> removals(Plan plan) {
        return plan.steps()
                .filter(step -> step.name().equals("RemoveProviderResources"))
                .map(step -> step.inputs().get("NAMES"));
    }
}
