package dev.kubeone.manifests.loading;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kubeone.manifests.reading.ManifestReader;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.FileBundle;
import dev.kubeone.sealing.ClusterSecrets;
import dev.kubeone.sealing.WorkerKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProviderSecretsTest {
    @TempDir
    private Path folder;

    private Caller caller(Map<String, String> environment) {
        return new Caller(environment, folder);
    }

    private static KubeOneCluster provider(String name, String more) {
        return provider(name, more, true);
    }

    private static KubeOneCluster provider(String name, String more, boolean external) {
        return ManifestReader.of("""
                        apiVersion: kubeone.k8c.io/v1beta2
                        kind: KubeOneCluster
                        name: demo
                        versions: {kubernetes: 1.34.4}
                        cloudProvider: {%s: {}, external: %s, %s}
                        clusterNetwork: {cni: {external: {}}}
                        controlPlane: {hosts: [{publicAddress: 203.0.113.11}]}
                        """.formatted(name, external, more)).read().manifest();
    }

    private String opened(ProviderSecrets secrets) {
        var key = WorkerKey.in(folder.resolve("keys"));
        return key.open(secrets.sealed(secret -> ClusterSecrets.seal(key.publicKeyset(), "demo", secret))
                .get(FileBundle.CLOUD_CONTROLLER));
    }

    @Test
    void theRolesOwnCredentialsWinAndTravelSealed() {
        var caller = caller(Map.of("DIGITALOCEAN_TOKEN", "everybody's", "CCM_DIGITALOCEAN_TOKEN", "its own"));
        var secrets = ProviderSecrets.of(provider("digitalocean", "csiConfig: ''"), Map.of(), caller);

        assertThat(opened(secrets)).isEqualTo("{\"DIGITALOCEAN_TOKEN\":\"its own\"}");
        assertThat(secrets.toString()).doesNotContain("own");
        var key = WorkerKey.in(folder.resolve("keys")).publicKeyset();
        assertThat(secrets.sealed(secret -> ClusterSecrets.seal(key, "demo", secret))
                        .values())
                .allMatch(text -> text.startsWith("sealed:"));
    }

    @Test
    void unusedCredentialsAreNotSent() {
        var caller = caller(Map.of("DIGITALOCEAN_TOKEN", "t"));

        assertThat(ProviderSecrets.of(provider("digitalocean", "secretProviderClassName: vault"), Map.of(), caller)
                        .none())
                .isTrue();
        assertThat(ProviderSecrets.of(provider("none", "csiConfig: ''"), Map.of(), caller)
                        .none())
                .isTrue();
    }

    @Test
    void aStorageDriverNeedsThemToo() {
        var caller = caller(Map.of("VCD_ORG", "o", "VCD_URL", "u", "VCD_VDC", "v", "VCD_API_TOKEN", "t"));
        var manifest = provider("vmwareCloudDirector", "csiConfig: ''", false);

        assertThat(opened(ProviderSecrets.of(manifest, Map.of(), caller))).contains("\"VCD_API_TOKEN\":\"t\"");
    }

    @Test
    void aProfileOfAwsTravelsAsTheKeysItStandsFor() throws IOException {
        Files.writeString(folder.resolve("aws"), """
                [default]
                aws_access_key_id = WRONG
                [work]
                aws_access_key_id = AKIA
                # aws_secret_access_key = old
                aws_secret_access_key = secret=key
                region = eu-central-1
                """);
        var caller = caller(Map.of("AWS_PROFILE", "work", "AWS_SHARED_CREDENTIALS_FILE", "aws"));

        assertThat(opened(ProviderSecrets.of(provider("aws", "csiConfig: ''"), Map.of(), caller)))
                .isEqualTo("{\"AWS_ACCESS_KEY_ID\":\"AKIA\",\"AWS_SECRET_ACCESS_KEY\":\"secret=key\"}");
    }

    @Test
    void reportsAMissingProfile() throws IOException {
        Files.writeString(folder.resolve("aws"), "[default]\naws_access_key_id = A\n");
        var none = caller(Map.of("AWS_PROFILE", "work", "AWS_SHARED_CREDENTIALS_FILE", "aws"));
        var nowhere = caller(Map.of("AWS_PROFILE", "work", "AWS_SHARED_CREDENTIALS_FILE", "nowhere"));

        assertThatThrownBy(() -> ProviderSecrets.of(provider("aws", "csiConfig: ''"), Map.of(), none))
                .isInstanceOf(OperatorException.class)
                .hasMessageContaining("the profile work has no aws_access_key_id");
        assertThatThrownBy(() -> ProviderSecrets.of(provider("aws", "csiConfig: ''"), Map.of(), nowhere))
                .hasMessageContainingAll("nowhere", "the profile work has no aws_access_key_id");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "sso_session = company",
                "role_arn = arn:aws:iam::1:role/a",
                "credential_process = vault",
                "aws_access_key_id = ASIA1\naws_secret_access_key = s",
                "aws_access_key_id = A\naws_secret_access_key = s\naws_session_token = t"
            })
    void aTemporaryProfileNeedsAKeyOnlyForTheControllersThatUseOne(String settings) throws IOException {
        Files.writeString(folder.resolve("config"), "\uFEFF[profile work] # company\r\n" + settings);
        var environment =
                new HashMap<>(Map.of("AWS_PROFILE", "work", "AWS_CONFIG_FILE", "config", "HOME", folder.toString()));
        var machines =
                "dynamicWorkers: [{name: a, replicas: 1, providerSpec: {operatingSystem: ubuntu, cloudProviderSpec: {region: r}}}]";
        var keys = "addons: {addons: [{name: ccm-aws, params: {STATIC_CREDENTIALS: 'true'}}]}";

        assertThat(checked("", environment).none()).isTrue();
        assertThatThrownBy(() -> checked(machines, environment))
                .hasMessageContaining("machine-controller needs a long-lived key");
        environment.putAll(Map.of("MC_AWS_ACCESS_KEY_ID", "AKIA1", "MC_AWS_SECRET_ACCESS_KEY", "s"));
        assertThat(checked(machines, environment).sealed(secret -> secret))
                .containsOnlyKeys(FileBundle.MACHINE_CONTROLLER);
        assertThatThrownBy(() -> checked(keys, environment))
                .hasMessageContaining("STATIC_CREDENTIALS needs a long-lived key");
        environment.putAll(Map.of("CCM_AWS_ACCESS_KEY_ID", "AKIA2", "CCM_AWS_SECRET_ACCESS_KEY", "s"));
        assertThat(opened(checked(keys, environment))).contains("AKIA2");
    }

    private ProviderSecrets checked(String more, Map<String, String> environment) {
        var text = """
                apiVersion: kubeone.k8c.io/v1beta2
                kind: KubeOneCluster
                name: demo
                versions: {kubernetes: 1.34.4}
                cloudProvider: {aws: {}}
                controlPlane: {hosts: [{publicAddress: 203.0.113.11}]}
                """ + more;
        var file = ManifestSource.of("kubeone.yaml", folder)
                .load(text.getBytes(UTF_8))
                .withCredentials(Map.of(), caller(environment));
        CredentialCheck.requireLongLived(file);
        return file.credentials();
    }
}
