package dev.kubeone.steps.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kubeone.hosts.Command;
import dev.kubeone.hosts.CommandResult;
import dev.kubeone.hosts.HostAddress;
import dev.kubeone.hosts.HostSession;
import dev.kubeone.hosts.Hosts;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.steps.Example;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the real script on directories that stand for hosts. */
class PkiFilesTest {
    private static final List<String> FILES = List.of(
            "ca.crt",
            "ca.key",
            "etcd/ca.crt",
            "etcd/ca.key",
            "front-proxy-ca.crt",
            "front-proxy-ca.key",
            "sa.key",
            "sa.pub");
    private static final List<HostConfig> HOSTS =
            List.of(Example.controlPlane("cp-1", "192.0.2.1"), Example.controlPlane("cp-2", "192.0.2.2"));

    @TempDir
    private Path root;

    @Test
    void theArchiveHasTheLayoutOfKubeOnesBackup() throws IOException {
        install("cp-1");

        var files = unpacked();

        assertThat(files.keySet())
                .isEqualTo(
                        FILES.stream().map(name -> "etc/kubernetes/pki/" + name).collect(Collectors.toSet()));
        assertThat(files).containsEntry("etc/kubernetes/pki/etcd/ca.key", "etcd/ca.key of cp-1\n");
    }

    @Test
    void theEncryptionConfigurationIsFoundThroughItsMount() throws IOException {
        install("cp-1");
        write("cp-1/secret/keys.yaml", "kind: EncryptionConfiguration");
        write("cp-1/etc/kubernetes/manifests/kube-apiserver.yaml", """
                spec:
                  containers:
                  - command:
                    - --encryption-provider-config=/mounted/keys.yaml
                    livenessProbe:
                      httpGet:
                        path: /livez
                    name: kube-apiserver
                    volumeMounts:
                    - mountPath: /mount
                      name: other
                    - mountPath: /mounted
                      name: encryption
                  volumes:
                  - hostPath:
                      path: /other
                    name: other
                  - hostPath:
                      path: %s
                      type: Directory
                    name: encryption
                """.formatted(root.resolve("cp-1/secret")));

        assertThat(unpacked()).containsEntry("cfg/encryption-providers.yaml", "kind: EncryptionConfiguration");
    }

    @Test
    void aHostWithMissingFilesIsSkipped() throws IOException {
        install("cp-1");
        install("cp-2");
        Files.delete(root.resolve("cp-1/etc/kubernetes/pki/sa.key"));

        assertThat(unpacked().values()).allMatch(content -> content.endsWith("of cp-2\n"));
    }

    @Test
    void theErrorNamesTheMissingFileAndNoContent() throws IOException {
        install("cp-1");
        Files.delete(root.resolve("cp-1/etc/kubernetes/pki/ca.key"));

        assertThatThrownBy(() -> pki().ca(HOSTS))
                .hasMessageContainingAll("cp-1", "missing /etc/kubernetes/pki/ca.key")
                .hasMessageNotContaining("of cp-1");
    }

    private Map<String, String> unpacked() throws IOException {
        var files = new TreeMap<String, String>();
        try (var tar = new TarArchiveInputStream(new GZIPInputStream(new ByteArrayInputStream(pki().archive(HOSTS))))) {
            for (var entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
                assertThat(entry.getMode()).isEqualTo(0600);
                files.put(entry.getName(), new String(tar.readAllBytes(), UTF_8));
            }
        }
        return files;
    }

    private void install(String host) throws IOException {
        for (var name : FILES) {
            write(host + "/etc/kubernetes/pki/" + name, name + " of " + host + "\n");
        }
    }

    private void write(String name, String content) throws IOException {
        Files.createDirectories(root.resolve(name).getParent());
        Files.writeString(root.resolve(name), content);
    }

    private PkiFiles pki() {
        return new PkiFiles(new Hosts() {
            @Override
            public HostSession session(HostAddress address) {
                return (HostSession) Proxy.newProxyInstance(
                        getClass().getClassLoader(),
                        new Class<?>[] {HostSession.class},
                        (proxy, method, arguments) -> run(root.resolve(address.name()), (Command) arguments[0]));
            }

            @Override
            public void close() {}
        });
    }

    private static CommandResult run(Path host, Command command) throws Exception {
        var script = command.script()
                .replace("/$file", host + "/$file")
                .replace("manifest=/etc", "manifest=" + host + "/etc");
        var builder = new ProcessBuilder("bash", "-c", script);
        builder.environment().putAll(command.environment());
        var process = builder.start();
        var out = new String(process.getInputStream().readAllBytes(), UTF_8);
        var err = new String(process.getErrorStream().readAllBytes(), UTF_8);
        return new CommandResult(process.waitFor(), out, err);
    }
}
