package dev.kubeone.steps.record;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.manifests.reading.ManifestReader;
import dev.kubeone.model.messages.FileBundle;
import dev.kubeone.model.messages.NamedFiles;
import dev.kubeone.steps.plan.ManifestDigest;
import dev.kubeone.steps.secrets.Secrets;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SharedDigestTest {
    private static final String MANIFEST = """
            apiVersion: kubeone.k8c.io/v1beta2
            kind: KubeOneCluster
            name: prod
            versions: {kubernetes: 1.35.4}
            cloudProvider: {none: {}}
            addons: {path: /checkout/addons, globalParams: {region: north}}
            controlPlane:
              hosts: [{publicAddress: 192.0.2.11, sshUsername: ana, sshPrivateKeyFile: /keys/ana}]
            files: [{path: /etc/token, secret: 'env:TOKEN'}]
            """;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /checkout/addons | /builds/17/addons
            /keys/ana        | /keys/ci
            sshUsername: ana | sshUsername: ci, bastion: 192.0.2.1, sudoPassword: 'env:SUDO'
            env:TOKEN        | sealed:AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
            """)
    void whatDiffersBetweenOperatorsDoesNotCount(String own, String other) {
        assertThat(digest(MANIFEST.replace(own, other), FileBundle.EMPTY))
                .isEqualTo(digest(MANIFEST, FileBundle.EMPTY));
    }

    @ParameterizedTest
    @CsvSource({"1.35.4, 1.35.5", "north, south", "192.0.2.11, 192.0.2.12", "/etc/token, /etc/other"})
    void whatTheClusterGetsCounts(String own, String other) {
        assertThat(digest(MANIFEST.replace(own, other), FileBundle.EMPTY))
                .isNotEqualTo(digest(MANIFEST, FileBundle.EMPTY));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "features: {encryptionProviders: {enable: false}, nodeLocalDNS: {deploy: true}}"})
    void theDigestsThatRelease06RecordedStayValid(String features) {
        var manifest = ManifestReader.of(MANIFEST + features).read().manifest();

        assertThat(SharedDigest.of(manifest, FileBundle.EMPTY) + " "
                        + ManifestDigest.of(manifest, FileBundle.EMPTY, Secrets.WITHOUT_KEY))
                .isEqualTo("1693325f30cc8638 5d65c938ed11995f");
    }

    @Test
    void addonsAndReferencedFilesCount() {
        var values = FileBundle.EMPTY.with(NamedFiles.pack(Map.of("helmReleases[0].values[0].valuesFile", "a: 1")));

        assertThat(Stream.of(FileBundle.EMPTY, FileBundle.ofAddons("1a", ""), values)
                        .map(files -> digest(MANIFEST, files)))
                .doesNotHaveDuplicates();
    }

    private static String digest(String manifest, FileBundle files) {
        var read = ManifestReader.of(manifest).read();
        assertThat(read.problems()).isEmpty();
        return SharedDigest.of(read.manifest(), files);
    }
}
