package dev.kubeone.lab.chain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.lab.UpgradedCluster;
import java.io.IOException;

/** An upgrade to the next minor release of Kubernetes and etcd keeps the owner's settings and files. */
final class UpgradeAdopted extends Scenario {
    @Override
    void run() throws IOException {
        cluster.version(AdoptedChainE2E.NEXT);
        onFirst(
                "mkdir -p /etc/kubernetes/tmp/kubeadm-backup-etcd-{before-v1.33.4,mine} && mount -t tmpfs -o size=50m none /etc/kubernetes/tmp");
        assertThat(client("apply", "-y").mustExit(BLOCKED).output())
                .contains("EtcdCopySpace", "/etc/kubernetes/tmp has 50 MiB free");
        onFirst("umount /etc/kubernetes/tmp");

        assertThat(apply())
                .contains(
                        "requires 3.5.32 or later",
                        "keeps them unchanged: whoami",
                        "waits for its controller to release it");

        UpgradedCluster.assertEveryHostAt(lab, AdoptedChainE2E.NEXT, cluster.controlPlanes, cluster.workers);
        assertThat(onFirst("ls /etc/kubernetes/tmp"))
                .contains("etcd-before-v1.34.3", "etcd-mine")
                .doesNotContain("v1.33.4");
        new OwnersSettings(lab, cluster).assertKept();
    }
}
