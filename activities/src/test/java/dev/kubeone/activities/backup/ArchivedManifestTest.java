package dev.kubeone.activities.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.activities.secrets.KeyedValues;
import dev.kubeone.manifests.reading.ManifestReader;
import dev.kubeone.model.content.UserContent;
import dev.kubeone.model.messages.FileBundle;
import dev.kubeone.sealing.ClusterSecrets;
import dev.kubeone.sealing.WorkerKey;
import dev.kubeone.steps.backup.BackupSource;
import dev.kubeone.steps.secrets.Secrets;
import dev.kubeone.steps.secrets.WorkerSources;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ArchivedManifestTest {

    @Test
    void theOpenedTextHasWhatTheUserWrote(@TempDir Path keys) {
        var key = WorkerKey.in(keys);
        var written = ManifestReader.of("""
                apiVersion: kubeone.k8c.io/v1beta2
                kind: KubeOneCluster
                name: demo
                versions: {kubernetes: 1.34.4}
                cloudProvider: {none: {}}
                controlPlane: {hosts: [{publicAddress: 192.0.2.1}]}
                files: [{path: /etc/motd, content: "two\\nlines\\n"}]
                helmReleases:
                  - chart: c
                    repoURL: https://charts.example.com
                    namespace: n
                    values: [{inline: {color: red, db: {password: abc}, tokens: [de, f]}}]
                """).read();
        var sent = new UserContent(
                        written.sealed(secret -> ClusterSecrets.seal(key.publicKeyset(), "demo", secret)),
                        FileBundle.EMPTY)
                .sealed(plain -> ClusterSecrets.seal(key.publicKeyset(), "demo", plain));

        var secrets = Secrets.of(new KeyedValues(key), WorkerSources.of(Map.of(), List.of()));
        var source = BackupSource.of(secrets.opened(sent.manifest(), sent.files()), secrets);
        var opened = ManifestReader.of(source.manifest().apply("1.34.4")).read();

        assertThat(opened.sealed(secret -> secret)).isEqualTo(written.sealed(secret -> secret));
    }
}
