package dev.kubeone.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kubeone.manifests.reading.ManifestReader;
import dev.kubeone.model.backup.BackupRequest;
import dev.kubeone.model.content.UserContent;
import dev.kubeone.model.imports.ImportRequest;
import dev.kubeone.model.messages.FileBundle;
import dev.kubeone.model.messages.NamedFiles;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.messages.RunRequest;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.sealing.ClusterSecrets;
import dev.kubeone.sealing.Sealer;
import dev.kubeone.sealing.SealingException;
import dev.kubeone.sealing.SigningKey;
import dev.kubeone.sealing.WorkerKey;
import dev.kubeone.workflows.trust.NotProvenException;
import dev.kubeone.workflows.trust.Reach;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A signer who is limited to dev-* tries to reach prod through requests with a permitted name. */
class SignerLimitsTest {
    private static final byte[] TEXT = {1};
    private static final String ROLE = "kubeone:admin";
    private static final String MANIFEST = """
            apiVersion: kubeone.k8c.io/v1beta2
            kind: KubeOneCluster
            name: dev-1
            versions: {kubernetes: 1.34.3}
            cloudProvider: {none: {}}
            controlPlane:
              hosts: [{publicAddress: 10.1.0.5, sshUsername: op, sshPrivateKeyFile: /keys/dev/id}]
            files: [{path: /etc/token, secret: 'env:DEV_TOKEN'}]
            """;

    @TempDir
    Path folder;

    @Test
    void itsOwnClusterIsPermitted() throws IOException {
        assertThat(refusal(run(MANIFEST))).isEmpty();
        assertThat(refusal(run(MANIFEST.replace("10.1.0.5", "a.dev.example.com"))))
                .isEmpty();
        assertThat(refusal(run(MANIFEST.replace("env:DEV_TOKEN", sealedFor("dev-1")))))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            name: dev-1     | name: prod                              | act on prod
            10.1.0.5        | 10.2.0.5                                | connect to 10.2.0.5
            10.1.0.5        | 10.1.0.5.example.com                    | connect to 10.1.0.5.example.com
            sshUsername: op | sshUsername: op, bastion: 10.2.0.1      | connect to 10.2.0.1
            /keys/dev/id    | /keys/prod/id                           | use file:/keys/prod/id
            /keys/dev/id    | /keys/dev/../prod/id                    | use file:/keys/dev/../prod/id
            sshUsername: op | sshUsername: op, sshAgentSocket: /agent | use file:/agent
            , sshPrivateKeyFile: /keys/dev/id | ""                    | use env:SSH_AUTH_SOCK
            env:DEV_TOKEN   | env:PROD_TOKEN                          | use env:PROD_TOKEN
            env:DEV_TOKEN   | file:/keys/prod/token                   | use file:/keys/prod/token
            """)
    void whatIsNotListedIsRefused(String own, String other, String expected) throws IOException {
        assertThat(refusal(run(MANIFEST.replace(own, other))))
                .contains("is limited to the clusters dev-*, and may not " + expected);
    }

    @Test
    void aSealedValueOfAnotherClusterIsRefusedAnywhere() throws IOException {
        var unbound = Sealer.seal(key().publicKeyset(), TEXT, WorkerKey.PURPOSE);
        for (var value : List.of(sealedFor("prod"), unbound)) {
            assertThat(refusal(run(MANIFEST.replace("env:DEV_TOKEN", value)))).contains("sealed for another cluster");
            assertThat(refusal(run(MANIFEST + "hooks: {afterDrain: [{name: a, script: 'echo - " + value + "'}]}\n")))
                    .contains("sealed for another cluster");
            assertThat(refusal(withFiles(FileBundle.EMPTY.withCredentials(Map.of(FileBundle.CLOUD_CONTROLLER, value)))))
                    .contains("sealed for another cluster");
            assertThat(refusal(withValues("{\"a\": \"" + value.replace("sealed:", "\\u0073ealed:") + "\"}")))
                    .contains("sealed for another cluster");
        }
    }

    @Test
    void sealedFilesAndValuesAreCheckedLikePlainOnes() throws IOException {
        var request = withValues("{\"password\": \"env:PROD_TOKEN\"}");
        var inline = run(MANIFEST + """
                helmReleases:
                  - {chart: c, repoURL: "https://charts.example.com", namespace: n, values: [{inline: {a: "env:PROD_TOKEN"}}]}
                """);

        assertThat(refusal(sealed(withValues("{}"), "dev-1"))).isEmpty();
        assertThat(refusal(sealed(withValues("{}"), "prod"))).contains("sealed for another cluster");
        assertThat(refusal(sealed(request, "dev-1"))).contains("use env:PROD_TOKEN");
        assertThat(refusal(sealed(inline, "dev-1"))).contains("use env:PROD_TOKEN");
    }

    @Test
    void aSecondLayerOfSealingIsRefused() throws IOException {
        var twice = ClusterSecrets.seal(key().publicKeyset(), "dev-1", sealedFor("dev-1"));

        assertThat(refusal(run(MANIFEST.replace("secret: 'env:DEV_TOKEN'", "content: '" + twice + "'"))))
                .contains("may not use a secret");
    }

    private RunRequest sealed(RunRequest request, String cluster) {
        var content = new UserContent(request.manifest(), request.files())
                .sealed(plain -> ClusterSecrets.seal(key().publicKeyset(), cluster, plain));
        return new RunRequest(content.manifest(), content.files(), true, false, "dana", RunOptions.NONE);
    }

    @Test
    void aSealedValueCannotBeRenamed() {
        var prod = sealedFor("prod");
        var dev = sealedFor("dev-1");

        assertThat(key().open(prod)).isEqualTo("secret");
        assertThatThrownBy(() -> key().open(dev.substring(0, dev.indexOf('-')) + prod.substring(prod.indexOf('-'))))
                .isInstanceOf(SealingException.class);
        assertThatThrownBy(() -> key().open("sealed:" + prod.substring(prod.indexOf('-') + 1)))
                .isInstanceOf(SealingException.class);
    }

    @Test
    void aReferenceInAHelmValuesFileCounts() throws IOException {
        assertThat(refusal(withValues("{\"password\": \"env:PROD_TOKEN\"}"))).contains("use env:PROD_TOKEN");
    }

    @Test
    void backupsAndAddressesFromTheClusterAreRefused() throws IOException {
        var manifest = run(MANIFEST).manifest();

        assertThat(refusal(BackupRequest.of(BackupRequest.Action.DOWNLOAD, "prod", "latest", List.of())))
                .contains("act on prod");
        assertThat(refusal(BackupRequest.of(BackupRequest.Action.DOWNLOAD, "dev-/../prod", "latest", List.of())))
                .contains("act on dev-/");
        assertThat(refusal(new ImportRequest(manifest, false, "", ""))).contains("hosts that are not in the manifest");
        assertThat(refusal(run(MANIFEST).with(RunOptions.of(new RunKind.ApplyOptions(Set.of(), true, false)))))
                .contains("hosts that are not in the manifest");
        assertThat(refusal("an input of a later release")).contains("this kind of request");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "hosts=\"10.0.0.0/8\"",
                "clusters=\"\"",
                "clusters=\"dev\",hosts=\"10.1.*\"",
                "clusters=\"dev\",references=\"TOKEN\""
            })
    void anInvalidLimitIsAnErrorInsteadOfNoLimit(String options) {
        assertThatThrownBy(() -> signers(options))
                .isInstanceOf(SealingException.class)
                .hasMessageContaining("line 1");
    }

    private static RunRequest run(String manifest) {
        var read = ManifestReader.of(manifest).read();
        assertThat(read.problems()).isEmpty();
        return new RunRequest(read.manifest(), FileBundle.EMPTY, true, false, "dana", RunOptions.NONE);
    }

    private static RunRequest withFiles(FileBundle files) {
        return new RunRequest(run(MANIFEST).manifest(), files, true, false, "dana", RunOptions.NONE);
    }

    private static RunRequest withValues(String json) {
        return withFiles(FileBundle.EMPTY.with(NamedFiles.pack(Map.of("helmReleases[0].values[0].valuesFile", json))));
    }

    private WorkerKey key() {
        return WorkerKey.in(folder);
    }

    private String sealedFor(String cluster) {
        return ClusterSecrets.seal(key().publicKeyset(), cluster, "secret");
    }

    private KnownKeys signers(String options) throws IOException {
        var line =
                "dana " + options + " " + SigningKey.in(folder.resolve("key")).publicLine();
        return new KnownKeys(Files.writeString(folder.resolve("allowed_signers"), line), key(), Clock.systemUTC());
    }

    private String refusal(Object input) throws IOException {
        var signers = signers(
                "clusters=\"dev-*\",hosts=\"10.1.0.0/16,*.dev.example.com\",references=\"file:/keys/dev,env:DEV_*\"");
        try {
            signers.about(Reach.of(input))
                    .principal(ROLE, TEXT, SigningKey.in(folder.resolve("key")).sign(ROLE, TEXT));
            return "";
        } catch (NotProvenException refused) {
            return refused.getMessage();
        }
    }
}
