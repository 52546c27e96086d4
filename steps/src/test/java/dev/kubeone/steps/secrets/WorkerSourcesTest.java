package dev.kubeone.steps.secrets;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kubeone.hosts.Secret;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.secret.FreeValue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WorkerSourcesTest {
    private static final String OWN = "the worker's own";
    private static final String UNLISTED = "not listed in the worker's KUBEONE_ALLOWED_REFERENCES";

    private final Map<String, String> environment = new HashMap<>();

    @TempDir
    private Path root;

    @BeforeEach
    void createTheWorkersFiles() throws IOException {
        for (var name : List.of(
                "state/runs/log",
                "state/.ssh/id",
                "keys/worker-key.json",
                "keys/worker-key.old.json",
                "keys/cloud.conf",
                "payloads/a",
                "tls.key",
                "team/token",
                "team-b/token")) {
            Files.createDirectories(root.resolve(name).getParent());
            Files.writeString(root.resolve(name), "content of " + name + "\n");
        }
        Files.createSymbolicLink(root.resolve("team/link"), root.resolve("keys/worker-key.json"));
        Files.createSymbolicLink(root.resolve("team/runs"), root.resolve("state/runs"));
        Files.createSymbolicLink(root.resolve("team/other"), root.resolve("team-b/token"));
        Files.createLink(root.resolve("team/hard"), root.resolve("keys/worker-key.json"));
        environment.putAll(Map.of(
                "KUBEONE_STATE", root + "/state",
                "KUBEONE_KEYS", root + "/keys",
                "KUBEONE_PAYLOADS", "file:" + root + "/payloads",
                "KUBEONE_WEBHOOK_SECRET", "own",
                "TEMPORAL_API_KEY", "own",
                "AWS_SECRET_ACCESS_KEY", "aws",
                "SHOP_ZONE", "north",
                "OTHER", "other"));
    }

    private Secrets secrets() {
        var key = new SealedValues() {
            @Override
            public Secret open(String reference) {
                return new Secret("opened");
            }

            @Override
            public String code(String text) {
                return "code";
            }
        };
        return Secrets.of(key, WorkerSources.of(environment, List.of(root.resolve("tls.key"))));
    }

    private String read(String reference) {
        return secrets().resolve(reference.replace("ROOT", root.toString())).reveal();
    }

    private void refused(String reference, String why) {
        assertThatThrownBy(() -> read(reference))
                .isInstanceOf(OperatorException.class)
                .hasMessageContaining(why);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "file:ROOT/state/runs/log",
                "file:ROOT/keys/worker-key.json",
                "file:ROOT/keys/worker-key.old.json",
                "file://ROOT/team/../state/runs/log",
                "file:ROOT/team/link",
                "file:ROOT/team/hard",
                "file:ROOT/team/runs/log",
                "file:ROOT/team/runs/../runs/log",
                "file:ROOT/payloads/a",
                "file:ROOT/tls.key",
                "file:/proc/self/environ",
                "file:/proc/self/rootROOT/state/runs/log",
                "env:KUBEONE_WEBHOOK_SECRET",
                "env:TEMPORAL_API_KEY"
            })
    void theWorkersOwnSecretsAreRefusedEvenIfListed(String reference) {
        refused(reference, OWN);
        environment.put("KUBEONE_ALLOWED_REFERENCES", "env:*,file:/");
        refused(reference, OWN);
    }

    @Test
    void otherFilesAndVariablesAreReadWithoutAList() {
        assertThat(read("file:ROOT/keys/cloud.conf")).isEqualTo("content of keys/cloud.conf");
        assertThat(read("env:OTHER")).isEqualTo("other");
    }

    @Test
    void awsCredentialsBelongToAWorkerThatUsesABucket() {
        assertThat(read("env:AWS_SECRET_ACCESS_KEY")).isEqualTo("aws");
        environment.put("KUBEONE_SNAPSHOTS", "s3://snapshots");
        refused("env:AWS_SECRET_ACCESS_KEY", OWN);
    }

    @Test
    void aListAllowsOnlyItsEntries() {
        environment.put("KUBEONE_ALLOWED_REFERENCES", "env:SHOP_*, file:" + root + "/team");

        assertThat(read("env:SHOP_ZONE")).isEqualTo("north");
        assertThat(read("file:ROOT/team/token")).isEqualTo("content of team/token");
        List.of(
                        "env:OTHER",
                        "env:UNSET",
                        "file:ROOT/team-b/token",
                        "file:ROOT/team/../team-b/token",
                        "file:ROOT/team/other")
                .forEach(reference -> refused(reference, UNLISTED));
    }

    @Test
    void anEmptyListAllowsOnlySealedValues() {
        environment.put("KUBEONE_ALLOWED_REFERENCES", "");

        refused("env:SHOP_ZONE", UNLISTED);
        assertThat(read("sealed:abc")).isEqualTo("opened");
    }

    @Test
    void anInvalidListIsRejected() {
        environment.put("KUBEONE_ALLOWED_REFERENCES", "SHOP_ZONE");

        assertThatThrownBy(this::secrets).hasMessageContaining("\"SHOP_ZONE\", but each entry must be env:NAME");
    }

    @Test
    void theListCoversSshKeysPassphrasesAndAgents() {
        environment.put(
                "KUBEONE_ALLOWED_REFERENCES", "env:SSH_AUTH_SOCK,file:" + root + "/state,file:" + root + "/team");
        var access = new ManifestKeyAccess(secrets());

        assertThat(access.refusal(root + "/state/.ssh/id")).isEmpty();
        assertThat(access.refusal("env:SSH_AUTH_SOCK")).isEmpty();
        assertThat(access.refusal(root + "/team-b/token")).get().asString().contains(UNLISTED);
        assertThat(access.refusal("env:OTHER")).get().asString().contains(UNLISTED);
        assertThat(access.refusal(root + "/team/link")).get().asString().contains(OWN);
        assertThat(access.refusal("file:" + root + "/state/runs/log"))
                .get()
                .asString()
                .contains(OWN);
    }

    @Test
    void aByteOrderMarkIsNotPartOfASecretOrAPassword() throws IOException {
        var file = Files.writeString(Path.of(root + "/team/password"), "\uFEFFsecret");

        assertThat(secrets().resolve("file:" + file).reveal()).isEqualTo("secret");
        assertThat(new ManifestKeyAccess(secrets()).text(file)).isEqualTo("secret");
    }

    @Test
    void directoriesAndDevicesAreNotSecrets() {
        refused("file:/dev/null", "not a regular file");
        for (var text : List.of("file:" + root + "/team", "file:/dev/stdout", "file:" + root + "/absent")) {
            assertThat(secrets().reveal(FreeValue.of(FreeValue.Place.PARAMETER, "target", text)))
                    .isEqualTo(text);
        }
    }

    @Test
    void aSnapshotReadsEachFileOnce() throws IOException {
        var snapshot = secrets().snapshot();
        var reference = "file:" + root + "/team/token";
        var first = snapshot.resolve(reference).reveal();
        Files.writeString(root.resolve("team/token"), "changed");

        assertThat(snapshot.resolve(reference).reveal()).isEqualTo(first);
        assertThat(read(reference)).isEqualTo("changed");
    }
}
