package dev.kubeone.model.secret;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.manifests.fields.SecretFields;
import dev.kubeone.manifests.reading.ManifestReader;
import dev.kubeone.manifests.reading.ReadResult;
import dev.kubeone.model.manifest.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ManifestValuesTest {
    private static final String HEADER = """
            apiVersion: kubeone.k8c.io/v1beta2
            kind: KubeOneCluster
            name: demo
            versions: {kubernetes: 1.34.4}
            """;

    private static ReadResult inline(String values) {
        return ManifestReader.of(HEADER + """
                        cloudProvider: {none: {}}
                        controlPlane: {hosts: [{publicAddress: 192.0.2.1}]}
                        helmReleases:
                        - {chart: a, repoURL: "https://charts.example.com", namespace: a, values: [{inline: %s}]}
                        """.formatted(values)).read();
    }

    private static Map<String, Object> values(ReadResult read) {
        return read.manifest().helmReleases().get(0).values().get(0).inline();
    }

    private static List<String> sealed(ReadResult read) {
        var secrets = new ArrayList<String>();
        read.sealed(secret -> "sealed:" + secrets.add(secret));
        return secrets;
    }

    @Test
    void findsEverySecretFieldOfTheSchema() {
        var read = ManifestReader.of(HEADER + """
                cloudProvider: {vsphere: {}, external: true, cloudConfig: "env:x", csiConfig: "env:x"}
                controlPlane: {hosts: [{publicAddress: 192.0.2.1, sshPrivateKeyFile: id, sshPrivateKeyPassphrase: "env:x", sudoPassword: "env:x"}]}
                staticWorkers: {hosts: [{publicAddress: 192.0.2.2, sshPrivateKeyFile: id, sshPrivateKeyPassphrase: "env:x", sudoPassword: "env:x"}]}
                containerRuntime:
                  containerd:
                    registries:
                      a.example.com: {auth: {username: "env:x", password: "env:x"}}
                      b.example.com: {auth: {auth: "env:x"}}
                      c.example.com: {auth: {identityToken: "env:x"}}
                features: {encryptionProviders: {enable: true, customEncryptionConfiguration: "env:x"}}
                files: [{path: /etc/shop/token, secret: "env:x"}]
                helmReleases:
                - {chart: a, repoURL: "https://charts.example.com", namespace: a, auth: {username: "env:x", password: "env:x"}}
                dynamicWorkers:
                - name: pool
                  replicas: 1
                  providerSpec: {operatingSystem: ubuntu, overwriteCloudConfig: "env:x", cloudProviderSpec: {cpus: 2}}
                """).read();

        assertThat(read.problems()).isEmpty();
        // The reader refuses this login together with machines.
        var proxy = new Proxy("http://proxy.example.com", "", "", "env:x", "env:x");
        assertThat(ManifestValues.of(read.manifest().toBuilder().proxy(proxy).build()))
                .filteredOn(found -> found.value().kind() == FreeValue.Kind.REFERENCE)
                .hasSameSizeAs(SecretFields.patterns());
    }

    @Test
    void prefixesOverrideTheRuleUnderASecretKey() {
        var read = inline("{password: 'text:env:literal', token: 'ref:env:TOKEN', url: 'file://user@share/x'}");

        assertThat(sealed(read)).containsExactly("env:literal", "file://user@share/x");
        assertThat(values(read)).containsEntry("token", "env:TOKEN");
    }

    @ParameterizedTest
    @ValueSource(strings = {"env: DB", "env:DB-PASSWORD", "file:", "ref:env:A B"})
    void aMalformedReferenceUnderASecretKeyIsAnError(String value) {
        assertThat(inline("{password: '" + value + "'}").problems())
                .singleElement()
                .asString()
                .contains("secret reference");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ENV:DB_PASSWORD", "evn:DB_PASSWORD", " env:DB", "env=DB", "File:/etc/db"})
    void aMistypedPrefixUnderASecretKeyIsReportedWithoutItsValue(String value) {
        assertThat(inline("{password: '" + value + "'}").warnings())
                .filteredOn(warning -> warning.contains("resembles a reference"))
                .singleElement()
                .asString()
                .doesNotContain(value.strip());
    }

    @Test
    void inlineHelmValuesMeanWhatTheyMeanToHelm() {
        assertThat(values(inline(
                        "{resources: null, mode: 0644, size: 1e3, enabled: y, quoted: '0644', tagged: !!str 0644}")))
                .containsEntry("resources", null)
                .containsEntry("mode", 420)
                .containsEntry("size", 1000)
                .containsEntry("enabled", true)
                .containsEntry("quoted", "0644")
                .containsEntry("tagged", "0644");
    }
}
