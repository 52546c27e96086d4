package dev.kubeone.steps.index;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.manifests.reading.ManifestReader;
import dev.kubeone.model.facts.ApiFacts;
import dev.kubeone.model.facts.ClusterFacts;
import dev.kubeone.model.facts.FormerHosts;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.steps.Example;
import dev.kubeone.steps.ObservedCluster;
import dev.kubeone.steps.plan.ClusterView;
import org.junit.jupiter.api.Test;

class UnsupportedFieldsTest {
    private final ManifestGuards.UnsupportedFields guard = new ManifestGuards.UnsupportedFields();

    /** A manifest that asks for a load balancer, which no run provisions. */
    private static KubeOneCluster manifest(String more) {
        return ManifestReader.of("""
                        apiVersion: kubeone.k8c.io/v1beta2
                        kind: KubeOneCluster
                        name: demo
                        versions: {kubernetes: 1.34.4}
                        cloudProvider: {hetzner: {networkID: net, controlPlane: {loadBalancer: {name: api}}}}
                        controlPlane: {hosts: [{publicAddress: 192.0.2.11}, {publicAddress: 192.0.2.12}, {publicAddress: 192.0.2.13}]}
                        """ + more).read().manifest();
    }

    private static ClusterView bare(KubeOneCluster manifest) {
        return Example.wanted(
                manifest,
                new ClusterFacts(Example.facts(manifest, host -> host).hosts(), ApiFacts.NONE, FormerHosts.NONE));
    }

    @Test
    void anInstallWhoseEndpointWouldBeOneControlPlaneIsBlocked() {
        assertThat(guard.blockers(bare(manifest(""))))
                .singleElement()
                .asString()
                .contains("cloudProvider.hetzner.controlPlane", "192.0.2.11", "set apiEndpoint.host");
    }

    @Test
    void anInstallBehindAnotherEndpointOnlyWarns() {
        var view = bare(manifest("apiEndpoint: {host: api.example.com}"));

        assertThat(guard.blockers(view)).isEmpty();
        assertThat(guard.warnings(view)).singleElement().asString().contains("is not provisioned");
    }

    @Test
    void anExistingClusterOnlyWarns() {
        var cluster = new ObservedCluster();
        var first = cluster.manifest.leader().publicAddress();
        cluster.manifest = cluster.manifest.toBuilder()
                .cloudProvider(manifest("").cloudProvider())
                .apiEndpoint(manifest("apiEndpoint: {host: " + first + "}").apiEndpoint())
                .build();

        assertThat(guard.blockers(cluster.view())).isEmpty();
        assertThat(guard.warnings(cluster.view())).hasSize(1);
    }
}
