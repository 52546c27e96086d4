package dev.kubeone.steps.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.manifests.loading.ManifestFile;
import dev.kubeone.manifests.loading.ManifestSource;
import dev.kubeone.model.content.UserContent;
import dev.kubeone.model.secret.SecretRef;
import dev.kubeone.model.secret.SudoPasswords;
import dev.kubeone.steps.secrets.Secrets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PortableManifestTest {

    private static final String SEALED = "sealed:" + "A".repeat(64);

    @TempDir
    private Path directory;

    @Test
    void filesOutsideTheManifestsDirectoryMoveIntoItAndLoadAgain() throws IOException {
        write("shared/values.yaml", "color: red\n");
        write("shared/shop/Chart.yaml", "{apiVersion: v2, name: shop, version: 1.0.0}\n");
        write("shared/own/a.yaml", "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}}\n");
        write("lost/notes.txt", "notes\n");
        var loaded = load("lost", "", """
                addons: {enable: true, path: ../shared/own}
                helmReleases: [{chart: ../shared/shop, namespace: shop, values: [{valuesFile: ../shared/values.yaml}]}]
                files: [{path: /etc/notes, source: ./notes.txt}]
                """);

        var portable = new PortableManifest(new UserContent(loaded.manifest(), loaded.files()), Secrets.WITHOUT_KEY);

        for (var file : portable.files().entrySet()) {
            write("empty/deep/" + file.getKey(), new String(file.getValue(), UTF_8));
        }
        write("empty/deep/kubeone.yaml", portable.yaml("1.35.4"));
        var restored = ManifestSource.of("empty/deep/kubeone.yaml", directory).load();
        assertThat(restored.files()).isEqualTo(loaded.files());
        assertThat(restored.manifest().helmReleases().get(0).releaseName()).isEqualTo("shop");
        assertThat(portable.yaml("1.35.4")).contains("./notes.txt").doesNotContain("shared");
    }

    @Test
    void aLoginIsItsReferenceOrAbsent() throws IOException {
        assertThat(withPassword(SecretRef.withOrigin(SEALED, "env:SUDO")))
                .contains("env:SUDO")
                .doesNotContain("sealed:", "lacks");
        for (var password : List.of(SEALED, SecretRef.withOrigin(SEALED, SudoPasswords.PROMPT))) {
            assertThat(withPassword(password))
                    .contains("# The archive lacks the values of: sudoPassword")
                    .doesNotContain("sudoPassword:");
        }
    }

    @Test
    void theVersionIsOneThatRunsTheData() throws IOException {
        var loaded = load("lost", "", "");
        var content = new UserContent(loaded.manifest(), loaded.files());

        assertThat(new PortableManifest(content, Secrets.WITHOUT_KEY).yaml("1.34.3"))
                .contains("1.35.4");
        assertThat(new PortableManifest(content, Secrets.WITHOUT_KEY).yaml("1.33.4"))
                .contains("1.33.4")
                .doesNotContain("1.35.4");
    }

    private String withPassword(String password) throws IOException {
        var loaded = load("lost", ", sudoPassword: '" + password + "'", "");
        return new PortableManifest(new UserContent(loaded.manifest(), loaded.files()), Secrets.WITHOUT_KEY)
                .yaml("1.35.4");
    }

    private ManifestFile load(String in, String ofHost, String more) throws IOException {
        write(in + "/kubeone.yaml", """
                apiVersion: kubeone.k8c.io/v1beta2
                kind: KubeOneCluster
                name: prod
                versions: {kubernetes: 1.35.4}
                cloudProvider: {none: {}}
                controlPlane:
                  hosts: [{publicAddress: 192.0.2.11, sshUsername: op, sshPrivateKeyFile: /key%s}]
                """.formatted(ofHost) + more);
        return ManifestSource.of(in + "/kubeone.yaml", directory).load();
    }

    private void write(String name, String text) throws IOException {
        Files.createDirectories(directory.resolve(name).getParent());
        Files.writeString(directory.resolve(name), text);
    }
}
