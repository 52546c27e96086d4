package dev.kubeone.worker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.manifests.reading.ManifestReader;
import dev.kubeone.model.fields.Defaults;
import dev.kubeone.model.manifest.CloudProvider;
import dev.kubeone.model.manifest.CloudProviderBuilder;
import dev.kubeone.model.manifest.ContainerdRegistry;
import dev.kubeone.model.manifest.Features;
import dev.kubeone.model.messages.FileBundle;
import dev.kubeone.model.run.RunState;
import dev.kubeone.sealing.Sealer;
import dev.kubeone.sealing.WorkerKey;
import dev.kubeone.simulation.ExampleCluster;
import dev.kubeone.workflows.contract.Names;
import dev.kubeone.workflows.contract.QueryContracts;
import io.temporal.client.WorkflowOptions;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The secrets that a run uses must not appear in any history, log or file that it leaves behind. */
class SecretsIT {
    private static final String PASSWORD = "marker-password-7f3a";
    private static final String INLINE = "marker-inline-password-c24e";
    private static final String INLINE_TOKEN = "marker-inline-token-5d0b";
    private static final String CLOUD_CONFIG = "password = marker-cloud-config-2f6b";
    private static final String TOKEN = "marker-provider-token-8812";
    private static final String ENCRYPTION = """
            apiVersion: apiserver.config.k8s.io/v1
            kind: EncryptionConfiguration
            resources:
              - resources: [secrets]
                providers: [{secretbox: {keys: [{name: a, secret: marker-encryption-key-41d0}]}}, {identity: {}}]
            """;
    private static final String PASSPHRASE = "marker-passphrase-91bc";
    private static final Pattern JOIN_TOKEN = Pattern.compile("\\b[a-z0-9]{6}\\.[a-z0-9]{16}\\b");
    private static final Pattern BASE64 = Pattern.compile("[A-Za-z0-9+/]{16,}={0,2}");

    private static final String PLANTED = """
            apiVersion: kubeone.k8c.io/v1beta2
            kind: KubeOneCluster
            name: planted
            controlPlane:
              hosts:
              - {publicAddress: 192.0.2.11, privateAddress: 192.0.2.11, sshPrivateKeyFile: /keys/id, hostname: cp-1}
              - {publicAddress: 192.0.2.12, privateAddress: 192.0.2.12, sshPrivateKeyFile: /keys/id, hostname: cp-2}
              - {publicAddress: 192.0.2.13, privateAddress: 192.0.2.13, sshPrivateKeyFile: /keys/id, hostname: cp-3}
            apiEndpoint: {host: 192.0.2.10, port: 6443}
            versions: {kubernetes: 1.34.4}
            cloudProvider:
              vsphere: {}
              external: true
              cloudConfig: |
                [Global]
                password = "marker-planted-cloud-config"
              csiConfig: |
                [Global]
                password = "marker-planted-csi-config"
            clusterNetwork: {cni: {external: {}}}
            containerRuntime:
              containerd:
                registries:
                  one.example.com: {auth: {username: marker-planted-user, password: marker-planted-password}}
                  two.example.com: {auth: {auth: bWU6bWFya2VyLXBsYW50ZWQtYXV0aA==}}
                  three.example.com: {auth: {identityToken: marker-planted-identity}}
            features:
              encryptionProviders:
                enable: true
                customEncryptionConfiguration: |
                  apiVersion: apiserver.config.k8s.io/v1
                  kind: EncryptionConfiguration
                  resources:
                  - resources: [secrets]
                    providers: [{secretbox: {keys: [{name: a, secret: marker-planted-encryption}]}}, {identity: {}}]
            addons:
              path: addons
              addons:
              - {name: metrics-server, params: {AWS_SECRET_ACCESS_KEY: marker-planted-parameter}}
              globalParams: {apiToken: marker-planted-global-parameter}
            helmReleases:
            - chart: one
              repoURL: https://charts.example.com
              namespace: default
              auth: {username: marker-planted-helm-user, password: marker-planted-helm-password}
              values: [{inline: {db: {password: marker-planted-chart-value}}}]
            dynamicWorkers:
            - name: pool
              replicas: 1
              providerSpec:
                operatingSystem: ubuntu
                overwriteCloudConfig: "#cloud-config {password: marker-planted-overwrite}"
                cloudProviderSpec: {clientSecret: marker-planted-provider-spec}
            machineController: {deploy: true}
            """;

    /** An addon object that uses every kind of secret available to templates. */
    private static final String TEMPLATE = """
            ---
            apiVersion: v1
            kind: Secret
            metadata: {name: planted, namespace: default}
            stringData:
              provider: "{{ .Credentials.VSPHERE_PASSWORD }}"
              custom: "{{ .CustomCredentials.key }}"
              parameter: "{{ .Params.key }}"
              global: "{{ .Params.apiToken }}"
            """;

    @Test
    void noSecretIsInHistoriesLogsAndLedgers(@TempDir Path folder) throws IOException {
        var secrets = Map.of("REGISTRY_PASSWORD", PASSWORD, "KEY_PASSPHRASE", PASSPHRASE, "REGISTRY_USER", "puller");
        try (var site = new Site(folder, 50, secrets)) {
            var auth = new ContainerdRegistry.Auth("env:REGISTRY_USER", "env:REGISTRY_PASSWORD", "", "");
            var registry = new ContainerdRegistry(List.of(), false, new ContainerdRegistry.TlsConfig(false), auth);
            site.startWorker();
            var key = workerKey(site);
            var inline = new ContainerdRegistry(
                    List.of(),
                    false,
                    new ContainerdRegistry.TlsConfig(false),
                    new ContainerdRegistry.Auth(sealed(key, "puller"), sealed(key, INLINE), "", ""));
            var token = new ContainerdRegistry(
                    List.of(),
                    false,
                    new ContainerdRegistry.TlsConfig(false),
                    new ContainerdRegistry.Auth("", "", "", sealed(key, INLINE_TOKEN)));
            var manifest = ExampleCluster.named(
                            "demo",
                            Map.of(
                                    "registry.example.com", registry,
                                    "inline.example.com", inline,
                                    "token.example.com", token),
                            "env:KEY_PASSPHRASE")
                    .toBuilder()
                    .cloudProvider(provider(sealed(key, CLOUD_CONFIG)))
                    .features(encrypted(sealed(key, ENCRYPTION)))
                    .build();
            var credentials = Map.of(FileBundle.CLOUD_CONTROLLER, sealed(key, "{\"HCLOUD_TOKEN\":\"" + TOKEN + "\"}"));
            var run = site.start(manifest, ExampleCluster.addons().withCredentials(credentials));
            // The run succeeds only if the password was resolved, because the job on the host requires it.
            var ended = site.result(run, 90);
            assertThat(ended.state()).as(String.valueOf(ended.failure())).isEqualTo(RunState.DONE);

            var history = decoded(site.history(run));
            assertThat(history)
                    .contains("env:REGISTRY_PASSWORD")
                    .contains("env:KEY_PASSPHRASE")
                    .contains("sealed:");
            assertClean("history", history);
            assertThat(history).contains("PublishCredentials");
            var files = files(folder);
            assertThat(files).extracting(Path::toString).anyMatch(file -> file.contains("state/runs/demo/"));
            assertThat(files).extracting(Path::toString).anyMatch(file -> file.contains("state/simulated/hosts/"));
            for (var file : files) {
                assertClean(
                        file.toString(), decoded(new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1)));
            }
        }
    }

    /** Every manifest field that can contain a secret has one, even if this version does not use the field. */
    @Test
    void noManifestSecretIsLeaked(@TempDir Path folder) throws IOException {
        try (var site = new Site(folder, 50, Map.of())) {
            site.startWorker();
            var key = workerKey(site);
            var reading = ManifestReader.of(PLANTED).read();
            assertThat(reading.problems()).isEmpty();
            var used = Map.of(
                    "template/Credentials/VSPHERE_PASSWORD", sealed(key, "marker-planted-provider"),
                    "template/CustomCredentials/key", sealed(key, "marker-planted-custom"),
                    "template/Params/user-addons/key", sealed(key, "marker-planted-of-addon"));
            var files = ExampleCluster.addons(TEMPLATE).withCredentials(used);
            var run = site.start(reading.sealed(secret -> sealed(key, secret)), files);
            var ended = site.result(run, 90);
            assertThat(ended.state()).as(String.valueOf(ended.failure())).isEqualTo(RunState.DONE);

            var history = decoded(site.history(run));
            assertThat(Pattern.compile("sealed:").matcher(history).results().count())
                    .isGreaterThanOrEqualTo(Pattern.compile("marker-planted")
                            .matcher(PLANTED)
                            .results()
                            .count());
            assertThat(history).doesNotContain("marker-planted");
            for (var file : files(folder)) {
                var content = new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1);
                assertThat(decoded(content)).as(file.toString()).doesNotContain("marker-planted");
            }
        }
    }

    /** The product also provides credentials to a user-managed cloud controller manager. */
    private static CloudProvider provider(String cloudConfig) {
        return CloudProviderBuilder.builder()
                .csiConfig("")
                .secretProviderClassName("")
                .hetzner(new CloudProvider.Hetzner("", null))
                .external(true)
                .disableBundledCSIDrivers(true)
                .cloudConfig(cloudConfig)
                .build();
    }

    private static Features encrypted(String configuration) {
        var encryption = Features.EncryptionProviders.of(true, configuration);
        return Defaults.of(Features.class).toBuilder()
                .encryptionProviders(encryption)
                .build();
    }

    private static String workerKey(Site site) {
        var options = WorkflowOptions.newBuilder()
                .setWorkflowId("worker-key/test")
                .setTaskQueue(Names.SIMULATED_TASK_QUEUE)
                .build();
        return site.client()
                .newWorkflowStub(QueryContracts.WorkerKeyWorkflow.class, options)
                .workerKey()
                .publicKeyset();
    }

    private static String sealed(String key, String secret) {
        return Sealer.seal(key, secret.getBytes(StandardCharsets.UTF_8), WorkerKey.PURPOSE);
    }

    private static void assertClean(String what, String text) {
        assertThat(List.of(
                        PASSWORD,
                        PASSPHRASE,
                        INLINE,
                        INLINE_TOKEN,
                        CLOUD_CONFIG,
                        TOKEN,
                        "marker-encryption-key",
                        header(PASSWORD),
                        header(INLINE),
                        "simulated shared certificates"))
                .as(what)
                .noneMatch(text::contains);
        assertThat(JOIN_TOKEN.matcher(text).results().map(found -> found.group()))
                .as(what)
                .isEmpty();
    }

    private static String header(String password) {
        return Base64.getEncoder().encodeToString(("puller:" + password).getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the text followed by its decoded base64 strings, because history payloads are base64-encoded. */
    private static String decoded(String text) {
        var all = new StringBuilder(text);
        BASE64.matcher(text).results().forEach(found -> {
            var word = found.group();
            var whole = word.substring(0, word.length() - word.length() % 4);
            try {
                all.append('\n').append(text(Base64.getDecoder().decode(whole)));
            } catch (IllegalArgumentException e) {
                all.append('\n').append(word);
            }
        });
        return all.toString();
    }

    /** Packed files are gzip-compressed. */
    private static String text(byte[] bytes) {
        try (var unpacked = new GZIPInputStream(new ByteArrayInputStream(bytes))) {
            return new String(unpacked.readAllBytes(), StandardCharsets.ISO_8859_1);
        } catch (IOException notPacked) {
            return new String(bytes, StandardCharsets.ISO_8859_1);
        }
    }

    private static List<Path> files(Path folder) throws IOException {
        var files = new ArrayList<Path>();
        try (var walk = Files.walk(folder)) {
            walk.filter(Files::isRegularFile).forEach(files::add);
        }
        return files;
    }
}
