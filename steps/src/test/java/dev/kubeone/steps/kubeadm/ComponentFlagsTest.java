package dev.kubeone.steps.kubeadm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.manifests.reading.ManifestReader;
import dev.kubeone.model.manifest.ControlPlaneComponents;
import dev.kubeone.model.manifest.ControlPlaneComponents.Component;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.steps.Example;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests adding and removing component flags in the manifest of a running cluster. */
class ComponentFlagsTest {
    private static final String SCHEDULER = "kube-scheduler";

    private static KubeOneCluster with(Map<String, String> schedulerFlags) {
        var scheduler = new Component(schedulerFlags, Map.of(), List.of(), List.of(), List.of(), List.of());
        var components = Example.manifest().controlPlaneComponents();
        return Example.manifest().toBuilder()
                .controlPlaneComponents(new ControlPlaneComponents(
                        components.controllerManager(), scheduler, components.apiServer(), components.etcd()))
                .build();
    }

    private static Map<String, String> flags(KubeOneCluster manifest) {
        return ComponentFlags.wanted(manifest, SCHEDULER);
    }

    @Test
    void detectsAddedAndRemovedFlags() {
        var before = flags(with(Map.of("v", "4", "bind-address", "0.0.0.0")));
        var manifest = with(Map.of("kube-api-qps", "90"));

        assertThat(ComponentFlags.differences(SCHEDULER, before, manifest))
                .extracting(difference -> difference.sentence())
                .containsExactly(
                        "kube-scheduler's flag bind-address is 0.0.0.0, not 127.0.0.1",
                        "kube-scheduler's flag kube-api-qps is unset, not 90",
                        "kube-scheduler's flag v is 4, not unset");
        assertThat(ComponentFlags.differences(SCHEDULER, flags(manifest), manifest))
                .isEmpty();
    }

    @Test
    void whatKubeadmLeavesOutNeedsNoRestart() {
        var seen = new HashMap<>(flags(Example.manifest()));
        seen.remove("leader-elect");

        assertThat(ComponentFlags.differences(SCHEDULER, seen, Example.manifest()))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "none,'',8s",
        "aws,'',20s",
        "hetzner,'',15s",
        "hetzner,virtualIP: 192.0.2.100,8s",
        "aws,shutdownDelaySeconds: 25,25s"
    })
    void theShutdownDelayDependsOnTheLoadBalancer(String provider, String endpoint, String delay) {
        var manifest =
                ManifestReader.of("""
                apiVersion: kubeone.k8c.io/v1beta2
                kind: KubeOneCluster
                name: demo
                versions: {kubernetes: 1.34.4}
                cloudProvider: {%s: {}}
                apiEndpoint: {%s}
                controlPlane: {hosts: [{publicAddress: 192.0.2.11}]}
                """.formatted(provider, endpoint)).read().manifest();

        assertThat(ComponentFlags.wanted(manifest, ComponentFlags.API_SERVER))
                .containsEntry("shutdown-delay-duration", delay);
    }
}
