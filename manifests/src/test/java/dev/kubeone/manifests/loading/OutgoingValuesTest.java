package dev.kubeone.manifests.loading;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.secret.SecretRef;
import dev.kubeone.sealing.ClusterSecrets;
import dev.kubeone.sealing.WorkerKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OutgoingValuesTest {
    private ManifestFile loaded;
    private WorkerKey key;

    @BeforeEach
    void load(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("kubeone.yaml"), """
                apiVersion: kubeone.k8c.io/v1beta2
                kind: KubeOneCluster
                name: demo
                versions: {kubernetes: 1.34.4}
                cloudProvider: {none: {}}
                controlPlane: {hosts: [{publicAddress: 192.0.2.1, sshPrivateKeyFile: id, sshPrivateKeyPassphrase: "env:PHRASE"}]}
                addons:
                  globalParams: {zone: "env:SITE_ZONE", key: "env:TEMPORAL_API_KEY", literal: "text:env:SITE_ZONE"}
                helmReleases:
                - chart: agent
                  repoURL: https://charts.example.com
                  namespace: default
                  values: [{inline: {tags: ["env:prod"], url: "file:///etc/hosts", state: "sealed:true", limits: null}}]
                """);
        loaded = ManifestSource.of("kubeone.yaml", folder).load();
        key = WorkerKey.in(folder.resolve("keys"));
    }

    private KubeOneCluster sent(Map<String, String> variables) {
        return loaded.sealed(variables, () -> secret -> ClusterSecrets.seal(key.publicKeyset(), "demo", secret))
                .manifest();
    }

    @Test
    void theCallersVariablesAreSealed() {
        var sent = sent(Map.of("SITE_ZONE", "north-marker", "PHRASE", "phrase-marker"));

        assertThat(key.open(sent.addons().globalParams().get("zone"))).isEqualTo("north-marker");
        assertThat(key.open(sent.leader().sshPrivateKeyPassphrase())).isEqualTo("phrase-marker");
        assertThat(sent.addons().globalParams()).containsEntry("literal", "text:env:SITE_ZONE");
        assertThat(sent.toString()).doesNotContain("-marker");
        assertThat(SecretRef.origin(sent.leader().sshPrivateKeyPassphrase())).contains("env:PHRASE");
    }

    @Test
    void variablesThatTheWorkerWouldRefuseRemainReferences() {
        var sent = sent(Map.of(
                "SITE_ZONE", "north", "TEMPORAL_API_KEY", "key", "KUBEONE_ALLOWED_REFERENCES", "env:TEMPORAL_*"));

        assertThat(sent.addons().globalParams())
                .containsEntry("zone", "env:SITE_ZONE")
                .containsEntry("key", "env:TEMPORAL_API_KEY");
    }

    @Test
    void aParameterInTheCredentialsFileReadsTheCallersVariable() {
        var caller = new Caller(Map.of("RESTIC", "restic-marker", "TEMPORAL_API_KEY", "key"), Path.of(""));
        Function<String, Map<String, String>> read = value -> TemplateSecrets.of(
                loaded.manifest().addons(), Map.of("addonParams", "backups: {password: '" + value + "'}"), caller);

        assertThat(read.apply("env:RESTIC")).containsValue("restic-marker");
        assertThatThrownBy(() -> read.apply("env:RESTICK")).hasMessageContaining("is not set");
        assertThatThrownBy(() -> read.apply("env:TEMPORAL_API_KEY")).hasMessageContaining("the worker's own");
    }

    @Test
    void urlsAreMarkedAsTextWithoutRequestingTheWorkersKey() {
        var sent = loaded.sealed(Map.of(), () -> {
            throw new AssertionError("the key was requested");
        });

        assertThat(sent.manifest().helmReleases().get(0).values().get(0).inline())
                .containsEntry("tags", List.of("env:prod"))
                .containsEntry("url", "text:file:///etc/hosts")
                .containsEntry("state", "text:sealed:true")
                .containsEntry("limits", null);
    }
}
