package dev.kubeone.lab.chain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.steps.render.Yaml;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.stream.Stream;

/** A backup is verified and downloaded with its key. It opens with age and tar. */
final class ExportBackup extends Scenario {
    static final String ARCHIVE = "exported.tar.age";
    static final String KEY = "exported.key";

    @Override
    void run() throws IOException {
        assertThat(succeed("backup", "create", "--verify")).contains("as the cluster does");
        assertThat(succeed("status")).containsPattern("the last verified one is .* old");

        succeed("backup", "download", "latest", file(ARCHIVE).toString());

        shell("cp person/config/kubeone/backup.key " + KEY + "; mkdir -p opened; age -d -i " + KEY + " " + ARCHIVE
                + " | tar -x -C opened");
        var encryption = Yaml.read(Files.readString(file("opened/backup.json")))
                .path("encryptionConfig")
                .asText();
        for (var path : List.of(PKI + "etcd/ca.key", PKI + "sa.key", encryption)) {
            assertThat(file("opened/files" + path)).hasContent(onFirst("cat " + path));
        }
        shell("grep -q /registry/daemonsets/default/peer opened/snapshot.db");
        assertThat(Stream.of("/registry/daemonsets/default/peer", "PRIVATE KEY")
                        .filter((lab.stateFiles() + lab.workerOutput())::contains))
                .isEmpty();
    }
}
