package dev.kubeone.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The most common repair. {@link RepairE2E} has the others. */
@OnLabHosts
class ReinstalledHostE2E {

    @Test
    void theFirstControlPlaneIsReinstalled() {
        try (var lab = new LabCluster(3, 0, Map.of())) {
            var hosts = lab.hosts();
            var cluster = new ChangingCluster(
                    lab,
                    "reinstalled",
                    hosts.manifest("reinstalled"),
                    "features: {encryptionProviders: {enable: true}}\n");
            IntStream.rangeClosed(1, 3).mapToObj(hosts::controlPlane).forEach(cluster.controlPlanes::add);
            cluster.apply().mustSucceed();
            cluster.writeData();

            cluster.reinstall(hosts.controlPlane(1));

            assertThat(cluster.repair("reinstalled")).contains("remove etcd member " + hosts.controlPlane(1));
        }
    }
}
