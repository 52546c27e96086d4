package dev.kubeone.lab.chain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.lab.LabCluster;
import dev.kubeone.lab.RestoredCluster;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/** Encrypts the Secrets of a running cluster, and takes the backup that the chain restores last. */
final class EncryptSecretsAndBackUp extends Scenario {
    static final String KEYS = "sed -n 's/^ *secret: //p' " + PKI + "kubeone/encryption.yaml";

    @Override
    void run() {
        assertThat(stored()).contains(RestoredCluster.SECRET);
        cluster.change(RestoredCluster.ENCRYPTION);

        apply();

        assertThat(stored()).contains("k8s:enc:secretbox:v1:").doesNotContain(RestoredCluster.SECRET);
        assertThat(onFirst("stat -c %a " + PKI + "kubeone/encryption.yaml")).isEqualTo("600\n");
        var key = onFirst(KEYS).strip();
        assertThat(key).hasSize(44);
        assertThat(lab.history(cluster.name()) + lab.workerOutput()).doesNotContain(key);
        onFirst("! grep -rlF '" + key + "' /var/lib/kubeone");

        assertThat(onFirst("ls /proc/$(pgrep -x etcd)/root/usr/local/bin").lines())
                .as("this etcd image has no etcdutl")
                .containsExactly("etcd", "etcdctl");
        assertThat(succeed("backup", "create", "--verify")).contains("as the cluster does");
        LabCluster.write(file("first-backup.json"), invariants.backups().get(0).toString());
    }

    /** Returns the Secret as etcd stores it. */
    private String stored() {
        var key = Base64.getEncoder()
                .encodeToString("/registry/secrets/default/before".getBytes(StandardCharsets.US_ASCII));
        var response = data().etcd(controlPlane(1), "/v3/kv/range", "{\"key\": \"" + key + "\"}")
                .mustSucceed();
        return new String(
                Base64.getDecoder().decode(response.json().at("/kvs/0/value").asText()), StandardCharsets.ISO_8859_1);
    }
}
