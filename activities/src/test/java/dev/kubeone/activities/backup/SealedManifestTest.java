package dev.kubeone.activities.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.manifests.reading.ManifestReader;
import dev.kubeone.manifests.writing.ManifestWriter;
import dev.kubeone.model.messages.FileBundle;
import dev.kubeone.model.messages.UserContent;
import dev.kubeone.sealing.ClusterSecrets;
import dev.kubeone.sealing.WorkerKey;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SealedManifestTest {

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

        var opened = ManifestReader.of(SealedManifest.opened(ManifestWriter.yaml(sent.manifest()), key))
                .read();

        assertThat(opened.sealed(secret -> secret)).isEqualTo(written.sealed(secret -> secret));
    }
}
