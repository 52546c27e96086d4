package dev.kubeone.lab.chain;

import static org.assertj.core.api.Assertions.assertThat;

/** A verified backup has the key that replaced KubeOne's, and {@code drift} does not mention the adoption. */
final class BackUpTakenOver extends Scenario {
    @Override
    void run() {
        assertThat(succeed("backup", "create", "--verify")).contains("as the cluster does");

        succeed("backup", "download", "latest", file("latest.tar.age").toString());
        shell("mkdir -p opened; age -d -i person/config/kubeone/backup.key latest.tar.age | tar -x -C opened");
        var keys = PKI + "kubeone/encryption.yaml";
        assertThat(file("opened/files" + keys)).hasContent(onFirst("cat " + keys));
        KubeOneFeatures.assertKept(this);
        assertThat(succeed("drift")).contains("Nothing to do").doesNotContain("KubeOne", "adopt");
    }
}
