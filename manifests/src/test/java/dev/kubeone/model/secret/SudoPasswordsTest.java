package dev.kubeone.model.secret;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.manifests.reading.ManifestReader;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.tracking.KnownCluster;
import org.junit.jupiter.api.Test;

class SudoPasswordsTest {

    private static KubeOneCluster manifest(String hosts) {
        return ManifestReader.of("""
                        apiVersion: kubeone.k8c.io/v1beta2
                        kind: KubeOneCluster
                        name: demo
                        versions: {kubernetes: 1.34.4}
                        cloudProvider: {none: {}}
                        apiEndpoint: {host: 192.0.2.10}
                        controlPlane: {hosts: [%s]}
                        """.formatted(hosts)).read().manifest();
    }

    private static String host(int number, String password) {
        return "{publicAddress: 192.0.2.%d, sudoPassword: '%s'}".formatted(number, password);
    }

    @Test
    void whatIsKnownOfAClusterLacksATypedPassword() {
        var typed = SudoPasswords.withPrompted(manifest(host(1, "") + "," + host(2, "env:OWN")), "sealed:first");

        var known = KnownCluster.NONE.attempted(typed);

        assertThat(typed.leader().sudoPassword()).startsWith("sealed:first");
        assertThat(known.toString()).contains("env:OWN").doesNotContain("sealed:");
    }

    @Test
    void leavingHostsUseThePasswordOfTheCurrentRun() {
        var before = manifest(host(1, "") + "," + host(2, "sealed:ofRelease06") + "," + host(3, "env:OWN"));
        var known = KnownCluster.NONE.attempted(SudoPasswords.withPrompted(before, "sealed:first"));
        var now = SudoPasswords.withPrompted(manifest(host(4, "")), "sealed:second");
        var typed = now.leader().sudoPassword();

        assertThat(known.formerHosts(now).hosts())
                .extracting(HostConfig::sudoPassword)
                .containsExactly(typed, typed, "env:OWN");
        assertThat(known.reaching(now).hosts())
                .extracting(HostConfig::sudoPassword)
                .containsExactly(typed, typed, typed, "env:OWN");
    }

    @Test
    void leavingHostsUseTheCurrentValueOfTheirVariable() {
        var known = KnownCluster.NONE.attempted(manifest(host(1, SecretRef.withOrigin("sealed:old", "env:SUDO"))));
        var current = SecretRef.withOrigin("sealed:new", "env:SUDO");

        assertThat(known.formerHosts(manifest(host(2, current))).hosts())
                .extracting(HostConfig::sudoPassword)
                .containsExactly(current);
    }
}
