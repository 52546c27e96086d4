package dev.kubeone.client.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.manifests.reading.ManifestReader;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.imports.ImportRequest;
import dev.kubeone.model.imports.Imported;
import dev.kubeone.model.manifest.HostConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConfigImportTest extends CommandCase {
    private static final Imported.Addition WORKER =
            addition("[{publicAddress: 192.0.2.22, hostname: w-2}]", "staticWorkers", "hosts");
    private static final Imported.Addition VERSION = addition("1.34.1", "versions", "kubernetes");

    private static Imported.Addition addition(String value, Object... path) {
        return new Imported.Addition(List.of(path), "value: " + value);
    }

    private void respond(boolean managed, Map<String, String> files, Imported.Addition... additions) {
        access.imported =
                new Imported(managed, List.of(additions), files, List.of("the container kms is not imported"));
    }

    @Test
    void printsANewManifestAndSavesItsFilesForTheOwnerOnly() throws IOException {
        respond(
                false,
                Map.of("files/etc/token", "planted\n"),
                VERSION,
                WORKER,
                addition("shop", "name"),
                addition("[{path: /etc/token, secret: 'beside:files/etc/token'}]", "files"));

        assertThat(run("config", "import", "--host", "192.0.2.11", "--ssh-user", "op", "--ssh-port", "2222"))
                .isZero();

        var manifest = ManifestReader.of(out()).read().manifest();
        assertThat(manifest.name()).isEqualTo("shop");
        assertThat(manifest.versions().kubernetes()).isEqualTo("1.34.1");
        assertThat(manifest.hosts())
                .hasSize(2)
                .allMatch(host -> host.sshUsername().equals("op") && host.sshPort() == 2222);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(folder.resolve("files/etc/token"))))
                .isEqualTo("rw-------");
        assertThat(err()).contains("warning: the container kms is not imported");
        assertThat(out() + err()).doesNotContain("planted");
    }

    @Test
    void theJumpHostHasItsOwnUserAndPortForEveryHost() {
        respond(false, Map.of(), VERSION, WORKER, addition("shop", "name"));

        assertThat(run(
                        "config import --host 192.0.2.11 --ssh-user op --bastion 192.0.2.1 --bastion-user jump --bastion-port 2200"
                                .split(" ")))
                .isZero();

        assertThat(ManifestReader.of(out()).read().manifest().hosts())
                .map(host -> host.sshUsername() + " via " + host.bastionUser() + "@" + host.bastion() + ":"
                        + host.bastionPort())
                .containsExactly("op via jump@192.0.2.1:2200", "op via jump@192.0.2.1:2200");
    }

    @ParameterizedTest
    @CsvSource({"--bastion, jump@192.0.2.1", "--bastion-port, 99999", "--ssh-port, ssh", "--name, My Shop"})
    void anInvalidValueNamesItsFlagAndNoFile(String flag, String value) {
        assertThat(run("config", "import", "--host", "192.0.2.11", flag, value))
                .isEqualTo(FailureKind.MANIFEST.exitCode());
        assertThat(err()).contains(flag + ": ").doesNotContain("kubeone.yaml");
    }

    @Test
    void completesAManifestAndKeepsItsValuesAndComments() throws IOException {
        var text = "# Owned by the platform team.\n" + MANIFEST.replace("hostname: w-1", "hostname: w-1 # in rack 2");
        Files.writeString(folder.resolve("kubeone.yaml"), text);
        respond(true, Map.of(), VERSION, WORKER, addition("250", "controlPlane", "hosts", 0, "kubelet", "maxPods"));

        assertThat(run("config", "import", "-m", "kubeone.yaml")).isZero();

        var manifest = ManifestReader.of(out()).read().manifest();
        assertThat(out()).startsWith("# Owned by the platform team.\n").contains("# in rack 2");
        assertThat(manifest.versions().kubernetes()).isEqualTo("1.34.4");
        assertThat(manifest.hosts()).map(HostConfig::hostname).containsExactly("cp-1", "w-1", "w-2");
        assertThat(manifest.leader().kubelet().maxPods()).isEqualTo(250);
        assertThat(folder.resolve("kubeone.yaml")).hasContent(text);
    }

    @Test
    void nodeSetsBecomeHostsWithTheirSshSettings() throws IOException {
        Files.writeString(folder.resolve("kubeone.yaml"), """
                apiVersion: kubeone.k8c.io/v1beta2
                kind: KubeOneCluster
                name: prod
                versions: {kubernetes: 1.34.4}
                cloudProvider: {hetzner: {networkID: prod}, external: true}
                controlPlane:
                  nodeSets:
                    - {name: cp, replicas: 3, operatingSystem: ubuntu, ssh: {username: ubuntu}}
                """);
        respond(
                true,
                Map.of(),
                addition("[{publicAddress: 192.0.2.12}, {publicAddress: 192.0.2.13}]", "controlPlane", "hosts"));

        assertThat(run("config", "import", "-m", "kubeone.yaml", "--host", "192.0.2.11"))
                .isZero();

        var manifest = ManifestReader.of(out()).read().manifest();
        assertThat(manifest.controlPlane().nodeSets()).isEmpty();
        assertThat(manifest.controlPlane().hosts())
                .map(HostConfig::sshUsername)
                .containsExactly("ubuntu", "ubuntu", "ubuntu");
        assertThat(access.asked).singleElement().matches(ImportRequest::seeded);
    }

    @Test
    void aClusterOfKubeOneNeedsItsManifest() {
        respond(true, Map.of(), VERSION);

        assertThat(run("config", "import", "--host", "192.0.2.11")).isEqualTo(FailureKind.USAGE.exitCode());
        assertThat(err()).contains("-m FILE");
        assertThat(out()).isEmpty();
    }

    @Test
    void neverReplacesAFile() throws IOException {
        Files.writeString(Files.createDirectories(folder.resolve("files")).resolve("policy"), "mine");
        respond(false, Map.of("files/another", "new", "files/policy", "theirs"), VERSION);

        assertThat(run("config", "import", "-m", "kubeone.yaml")).isEqualTo(FailureKind.USAGE.exitCode());
        assertThat(folder.resolve("files/policy")).hasContent("mine");
        assertThat(folder.resolve("files/another")).doesNotExist();
    }
}
