package dev.kubeone.lab.chain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.lab.RestoredCluster;
import dev.kubeone.steps.render.Yaml;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.stream.Stream;

/** All hosts, the manifest with its files, the worker's state and the Temporal server are lost. An archive and its key rebuild the cluster at other addresses. */
final class RebuildOnNewHosts extends Scenario {
    @Override
    void run() throws IOException {
        invariants.announceRestoreOf(Yaml.read(Files.readString(file("opened/backup.json"))));
        lab.loseState();
        shell("rm -r addons charts hello.yaml");
        cluster.use(lab.client(
                        "backup",
                        "inspect",
                        file(ExportBackup.ARCHIVE).toString(),
                        "--key",
                        file(ExportBackup.KEY).toString(),
                        "--print-manifest")
                .mustSucceed()
                .output());
        assertThat(cluster.text()).contains("env:E2E_REGISTRY_PASSWORD");
        replace(cluster.controlPlanes, hosts.controlPlane(7), 1);
        replace(cluster.workers, hosts.worker(3), 2);
        cluster.endpoint("host: " + cluster.address(1));
        var restore = new String[] {
            "restore",
            "--file",
            file(ExportBackup.ARCHIVE).toString(),
            "--key",
            file(ExportBackup.KEY).toString()
        };
        var manifest = cluster.text();

        cluster.change(
                "{versions: {kubernetes: 1.35.4}, features: {encryptionProviders: {enable: false}}, clusterNetwork: {podSubnet: 10.200.0.0/16}}");
        assertThat(client(Stream.concat(Stream.of(restore), Stream.of("-y")).toArray(String[]::new))
                        .mustExit(BLOCKED)
                        .output())
                .contains(
                        "the backup is from Kubernetes " + Chain.CURRENT + ", which 1.35.4 cannot run",
                        "encryption is disabled",
                        "the manifest has podSubnet 10.200.0.0/16");
        cluster.use(manifest);

        killingAt(List.of("KubeadmInit"), restore);

        data().assertData(controlPlane(1));
        onFirst("grep -qa k8s:enc:secretbox /var/lib/etcd/member/snap/db && ! grep -a " + RestoredCluster.SECRET
                + " /var/lib/etcd/member/snap/db");
        assertThat(file("opened/files" + PKI + "ca.crt")).hasContent(onFirst("cat " + PKI + "ca.crt"));
        kubectl("wait --for=condition=Available --timeout=15s deployment/guarded");
        assertThat(lab.history(cluster.name()) + lab.workerOutput()).doesNotContain("PRIVATE KEY");
    }

    private void replace(List<String> role, String host, int offset) {
        role.forEach(lost -> hosts.lab("host", "down", lost));
        role.clear();
        hosts.lab("host", "up", host, cluster.address(offset));
        role.add(host);
        availability.expectFailureOf(host);
    }
}
