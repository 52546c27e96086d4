package dev.kubeone.model.components;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.catalog.components.Component;
import dev.kubeone.manifests.reading.ManifestReader;
import dev.kubeone.model.manifest.KubeOneCluster;
import org.junit.jupiter.api.Test;

class WantedComponentsTest {
    private static KubeOneCluster manifest(String more) {
        return ManifestReader.of("""
                        apiVersion: kubeone.k8c.io/v1beta2
                        kind: KubeOneCluster
                        name: demo
                        versions: {kubernetes: 1.34.4}
                        cloudProvider: {none: {}}
                        clusterNetwork: {cni: {external: {}}}
                        controlPlane: {hosts: [{publicAddress: 192.0.2.11}]}
                        """ + more).read().manifest();
    }

    @Test
    void aComponentIsWantedWhereItsFieldIsTrue() {
        assertThat(WantedComponents.of(manifest("")))
                .extracting(Component::name)
                .contains("metrics-server");
        assertThat(WantedComponents.of(manifest("features: {metricsServer: {enable: false}}")))
                .extracting(Component::name)
                .doesNotContain("metrics-server");
    }

    @Test
    void componentRemovedByNameIsNotWanted() {
        assertThat(WantedComponents.of(manifest("addons: {addons: [{name: metrics-server, delete: true}]}")))
                .extracting(Component::name)
                .doesNotContain("metrics-server");
    }
}
