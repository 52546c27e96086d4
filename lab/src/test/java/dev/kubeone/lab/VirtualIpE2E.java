package dev.kubeone.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.testing.Tier;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The short test of the built-in endpoint and of a rotation, on one host. */
@OnLabHosts
@Tag(Tier.ROTATION)
class VirtualIpE2E {

    @Test
    void aClusterBehindAVirtualIpRotatesItsEncryptionKeyAndIsReset() {
        try (var lab = new LabCluster(1, 0, Map.of())) {
            var hosts = lab.hosts();
            var host = hosts.controlPlane(1);
            hosts.addDistributionSource();
            var cluster = new ChangingCluster(lab, "virtual", hosts.manifest("virtual"), RestoredCluster.ENCRYPTION);
            var virtualIp = cluster.address(9);
            cluster.controlPlanes.add(host);
            cluster.endpoint("virtualIP: " + virtualIp);
            var manifest = cluster.manifest().toString();

            cluster.apply().mustSucceed();
            cluster.writeData();

            assertThat(cluster.kubectl("cluster-info")).contains("https://" + virtualIp + ":8443");
            assertThat(lab.client("certificates", "list", "-m", manifest)
                            .mustSucceed()
                            .output())
                    .containsPattern("pki/apiserver.crt .* CN=kube-apiserver .*" + virtualIp)
                    .containsPattern("admin.conf .*CN=kubernetes-admin");

            var key = "sed -n 's/^ *secret: //p' /etc/kubernetes/pki/kubeone/encryption.yaml";
            var before = hosts.onHost(host, key);
            cluster.apply("--rotate-encryption-key").mustSucceed();

            assertThat(hosts.onHost(host, key)).hasSameSizeAs(before).isNotEqualTo(before);
            cluster.assertHealthy();

            lab.client("start-reset", "-y", "-m", manifest).mustSucceed();

            assertThat(hosts.onHost(host, "ip -o address; ps -e; ls /etc/systemd/system"))
                    .doesNotContain(virtualIp, "haproxy", "keepalived");
        }
    }
}
