package dev.kubeone.manifests.terraform;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.manifests.reading.ManifestReader;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands that list images read a manifest over the placeholder. */
class PlaceholderTest {
    private static final String START = """
            apiVersion: kubeone.k8c.io/v1beta2
            kind: KubeOneCluster
            versions: {kubernetes: 1.36.3}
            cloudProvider: {none: {}}
            """;

    @ParameterizedTest
    @ValueSource(strings = {"", "clusterNetwork: {ipFamily: IPv4+IPv6}", """
            clusterNetwork: {ipFamily: IPv4+IPv6}
            controlPlane: {hosts: [{publicAddress: 192.0.2.1, ipv6Addresses: ["2001:db8::1"]}]}
            """, """
            controlPlane: {hosts: [{publicAddress: 192.0.2.1, hostname: cp-1}]}
            files: [{path: /etc/motd, content: hello, hosts: [cp-1]}]
            """})
    void causesNoProblemOrWarning(String fields) {
        var reading = ManifestReader.of(START + fields)
                .over(TerraformFile.PLACEHOLDER)
                .read();

        assertThat(reading.problems()).isEmpty();
        assertThat(reading.warnings()).isEmpty();
    }
}
