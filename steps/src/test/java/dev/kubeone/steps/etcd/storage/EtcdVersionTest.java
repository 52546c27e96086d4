package dev.kubeone.steps.etcd.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.manifests.images.ClusterImages;
import dev.kubeone.model.facts.ClusterFacts;
import dev.kubeone.model.facts.FormerHosts;
import dev.kubeone.steps.UpgradeExample;
import dev.kubeone.steps.kubeadm.KubeadmConfig;
import dev.kubeone.steps.plan.ClusterView;
import java.util.HashMap;
import org.junit.jupiter.api.Test;

class EtcdVersionTest {
    private final EtcdVersion guard = new EtcdVersion();

    private static ClusterView view(String from, String to, String running, String selected) {
        var view = UpgradeExample.at(from).to(to).etcdVersion(selected).wanted();
        var hosts = view.facts().hosts().stream().map(host -> {
            var versions = new HashMap<>(host.components().versions());
            versions.put("etcd", running);
            return host.toBuilder()
                    .components(host.components().toBuilder().versions(versions).build())
                    .build();
        });
        return view.seeing(new ClusterFacts(hosts.toList(), view.facts().api(), FormerHosts.NONE));
    }

    @Test
    void warnsOnlyBelowTheMinimumPatchOfAMinorUpgrade() {
        assertThat(guard.warnings(view("1.36.3", "1.37.2", "3.6.8-0", "")))
                .singleElement()
                .asString()
                .contains("3.6.11 or later before 3.7");
        assertThat(guard.warnings(view("1.33.4", "1.34.3", "3.5.32-0", ""))).isEmpty();
        assertThat(guard.warnings(view("1.34.3", "1.35.4", "3.6.5-0", ""))).isEmpty();
    }

    @Test
    void refusesADowngradeAndAnotherMinorRelease() {
        assertThat(guard.blockers(view("1.34.3", "1.34.3", "3.6.5-0", "3.6.4")))
                .hasSize(3)
                .allMatch(blocker -> blocker.why().contains("downgraded"));
        assertThat(guard.blockers(view("1.33.4", "1.34.3", "3.5.32-0", "3.5.32")))
                .singleElement()
                .matches(blocker -> blocker.why().contains("uses etcd 3.6.5"));
    }

    @Test
    void theVersionAppliesToTheHopsOfItsMinorRelease() {
        var view = view("1.35.4", "1.37.2", "3.6.6-0", "v3.7.1");
        assertThat(guard.blockers(view)).isEmpty();
        assertThat(new KubeadmConfig(view).upgrade(view.controlPlanes().get(0))).contains("imageTag: 3.7.1-0");
        assertThat(new KubeadmConfig(view.to("1.36.3"))
                        .upgrade(view.controlPlanes().get(0)))
                .doesNotContain("imageTag");
        assertThat(ClusterImages.of(view.manifest()))
                .anyMatch(image -> image.image().equals("registry.k8s.io/etcd:3.7.1-0"));
    }
}
