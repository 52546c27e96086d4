package dev.kubeone.lab.chain;

import static org.assertj.core.api.Assertions.assertThat;

/** A file that etcdctl has saved is restored in place. */
final class RestoreEtcdFile extends Scenario {
    private static final String SAVE =
            "-n kube-system exec etcd-%s -- etcdctl --cacert %2$sca.crt --cert %2$sserver.crt"
                    + " --key %2$sserver.key snapshot save /var/lib/etcd/saved.db";

    @Override
    void run() {
        kubectl("create secret generic saved --from-literal=a=b");
        kubectl(SAVE.formatted(controlPlane(1), PKI + "etcd/"));
        shell("docker exec " + controlPlane(1)
                + " sh -c 'cat /var/lib/etcd/saved.db; rm /var/lib/etcd/saved.db' >saved.db");
        kubectl("delete secret saved");
        kubectl("create configmap later");
        availability.expectOutage();

        var saved = file("saved.db").toString();
        assertThat(shown(0, "restore", "--dry-run", "--file", saved))
                .contains("(Kubernetes " + Chain.CURRENT + ") is less than a minute old", "configmaps/default/later");
        invariants.announceRestoreOf(invariants.backups().get(0));
        succeed("restore", "-y", "--file", saved);

        assertThat(kubectl("get secrets,configmaps -o name"))
                .contains("secret/saved")
                .doesNotContain("configmap/later");
        kubectl("delete secret saved");
    }
}
