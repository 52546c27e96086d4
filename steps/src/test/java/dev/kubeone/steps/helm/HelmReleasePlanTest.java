package dev.kubeone.steps.helm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.facts.ApiFacts;
import dev.kubeone.model.facts.ClusterFacts;
import dev.kubeone.model.facts.Leftover;
import dev.kubeone.model.manifest.Addons;
import dev.kubeone.model.manifest.HelmRelease;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.steps.Example;
import dev.kubeone.steps.addons.AddonsExist;
import dev.kubeone.steps.plan.ClusterView;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class HelmReleasePlanTest {
    private final KubeOneCluster manifest = Example.manifest().toBuilder()
            .helmReleases(List.of(new HelmRelease(
                    "demo",
                    "",
                    "https://charts.example.com",
                    "1.0.0",
                    "demo",
                    "shop",
                    false,
                    false,
                    "5m",
                    List.of(),
                    null)))
            .build();

    /** The digest is stored in clusters, so changing how it is computed would upgrade every release. */
    @Test
    void aReleaseWithTheDigestOfEarlierVersionsIsUpToDateWhateverMayMoveToIt() {
        var api = ApiFacts.NONE.toBuilder()
                .releases(Map.of("shop/demo", "b5cb3a46f79ff80ace7f5f9106c3f7c7867fc4f6"))
                .leftovers(List.of(new Leftover("web", "Deployment/shop/web", Leftover.Fate.DELETED, "")))
                .helmOwned(List.of("ConfigMap/shop/settings"))
                .build();

        assertThat(new ApplyHelmRelease().all(view(manifest, api))).isEmpty();
    }

    @Test
    void aBuiltInComponentCannotDependOnARelease() {
        var addon = new Addons.Addon("etcd-defrag", Map.of(), false, false, List.of("demo"));
        var dependent = manifest.toBuilder()
                .addons(new Addons(true, Map.of(), "", List.of(addon), List.of()))
                .build();

        assertThat(new AddonsExist().blockers(view(dependent, ApiFacts.NONE)))
                .singleElement()
                .asString()
                .contains("addon etcd-defrag has dependsOn");
    }

    private static ClusterView view(KubeOneCluster wanted, ApiFacts api) {
        return Example.wanted(
                wanted, new ClusterFacts(Example.facts(wanted, host -> host).hosts(), api));
    }
}
