package dev.kubeone.client.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.client.Samples;
import dev.kubeone.client.run.Kubeconfigs;
import dev.kubeone.manifests.credentials.CredentialCatalog;
import dev.kubeone.manifests.reading.ManifestReader;
import dev.kubeone.model.content.UserContent;
import dev.kubeone.model.messages.FileBundle;
import dev.kubeone.sealing.ClusterSecrets;
import dev.kubeone.testing.Unpacked;
import dev.kubeone.workflows.contract.Names;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** No manifest secret or credential leaves the client unsealed. */
final class SecretsOfRequestsTest extends CommandCase {
    @Test
    void aSecretOfTheManifestIsSealedForTheWorkerBeforeItLeaves() throws IOException {
        Files.writeString(folder.resolve("kubeone.yaml"), MANIFEST + """
                containerRuntime:
                  containerd:
                    registries:
                      registry.example.com:
                        auth: {username: puller, password: marker-4a1e}
                """);
        cluster.plans(Samples.plan(), Samples.nothingToDo());

        assertThat(run("start-install", "-y")).isZero();

        var history = temporal.getWorkflowClient()
                .fetchHistory(Names.clusterWorkflow("prod"))
                .toProtoText(false);
        assertThat(history).doesNotContain("marker-4a1e").doesNotContain(ManifestReader.UNSEALED);
        var request = new Kubeconfigs(server()).manifestOf("prod");
        var auth = request.containerRuntime()
                .containerd()
                .registries()
                .get("registry.example.com")
                .auth();
        assertThat(ClusterSecrets.open(cluster.key.opener()::open, auth.password()))
                .isEqualTo("marker-4a1e");
    }

    @Test
    void noSecretOfAnyFieldIsInTheHistoryOrOnTheScreen() throws IOException {

        PlantedSecrets.write(folder);
        Files.writeString(
                folder.resolve("other.yaml"),
                Files.readString(folder.resolve("kubeone.yaml"))
                        .replace("mark3r-machine-password", "mark3r-machine-password-2")
                        .replace("replicas: 1", "replicas: 2"));
        cluster.plans(Samples.plan(), Samples.nothingToDo());
        environment.putAll(PlantedSecrets.ENVIRONMENT);

        var sources = List.of("-c", "credentials.yaml", "-t", "outputs.json");
        var said = new StringBuilder();
        for (var command : List.of(
                "start-install -y",
                "plan",
                "config dump",
                "config dump -o json",
                "validate",
                "config machinedeployments",
                "config images list",
                "config diff kubeone.yaml other.yaml")) {
            var words = new ArrayList<>(List.of(command.split(" ")));
            words.addAll(sources);
            assertThat(run(words.toArray(String[]::new)))
                    .as(command + out() + err())
                    .isIn(0, 25);
        }
        for (var command : List.of("status planted", "history planted", "config print")) {
            assertThat(run(command.split(" "))).as(command + out() + err()).isZero();
        }
        said.append(out()).append(err());

        var history = temporal.getWorkflowClient()
                .fetchHistory(Names.clusterWorkflow("planted"))
                .toProtoText(false);
        for (var text : List.of(history, said.toString())) {
            assertThat(Unpacked.of(text)).contains("planted").doesNotContain(PlantedSecrets.MARKER);
        }
        assertThat(history).doesNotContain(ManifestReader.UNSEALED);
        // The worker still receives every secret.
        var request = new Kubeconfigs(server()).requestOf("planted");
        var sealed = new ArrayList<>(request.files().credentials().values());
        var content = new UserContent(request.manifest(), request.files())
                .opened(text -> ClusterSecrets.bytes(cluster.key.opener()::open, text));
        PlantedSecrets.collect(content.manifest(), sealed);
        var opened = sealed.stream()
                .map(text -> ClusterSecrets.open(cluster.key.opener()::open, text))
                .collect(Collectors.joining("\n"));
        assertThat(opened).contains(PlantedSecrets.ALL);
    }

    @Test
    void aCommandThatOnlyConnectsSealsTheManifestToo() throws IOException {
        Files.writeString(folder.resolve("kubeone.yaml"), MANIFEST + """
                files: [{path: /etc/motd, content: mark3r-content}]
                helmReleases:
                  - {chart: c, repoURL: "https://charts.example.com", namespace: n, values: [{inline: {a: mark3r-value}}]}
                """);

        assertThat(run("status", "-m", "kubeone.yaml")).isZero();

        assertThat(access.checked).hasSize(1);
        assertThat(access.checked.toString()).contains("/etc/motd").doesNotContain("mark3r");
    }

    @Test
    void aCommandWithAClusterNameUsesTheTypedPassword() {
        cluster.plans(Samples.plan(), Samples.nothingToDo());
        assertThat(run("start-install", "-y")).isZero();
        pipe("mark3r-typed\n");

        assertThat(run("machinedeployments", "pause", "prod", "pool-a", "--ask-sudo-password"))
                .isZero();

        var password = cluster.machineChanges.get(0).manifest().leader().sudoPassword();
        assertThat(ClusterSecrets.open(cluster.key.opener()::open, password)).isEqualTo("mark3r-typed");
    }

    @Test
    void aScheduleRefusesATypedPassword() {

        assertThat(run("schedule", "create", "--every", "1h", "--ask-sudo-password"))
                .isEqualTo(2);
        assertThat(run("backup", "schedule", "create", "--every", "1h", "--ask-sudo-password"))
                .isEqualTo(2);
        assertThat(err().lines()).hasSize(2).allMatch(line -> line.contains("set sudoPassword to env:NAME"));
    }

    static Stream<Arguments> credentials() {
        return CredentialCatalog.bundled().providers().stream()
                .filter(provider -> !List.of("none", "vmwareCloudDirector").contains(provider))
                .flatMap(provider -> Stream.of("environment", "file").map(from -> Arguments.of(provider, from)));
    }

    @ParameterizedTest
    @MethodSource("credentials")
    void noCredentialOfAnyProviderIsInTheHistoryOrOnTheScreen(String provider, String from) throws IOException {
        var needs = CredentialCatalog.bundled().needs(provider).orElseThrow();
        var names = Stream.concat(
                        Stream.concat(needs.required().stream(), needs.optional().stream()),
                        needs.oneOf().stream().limit(1).flatMap(List::stream))
                .map(name -> name.split("\\|")[0])
                .toList();
        var values = names.stream().collect(Collectors.toMap(name -> name, name -> "mark3r-" + name));

        assertCredentialsSealed(provider, from, values);
    }

    @Test
    void noKeyOfAProfileIsInTheHistoryOrOnTheScreen() throws IOException {
        Files.writeString(folder.resolve("profiles"), """
                [work]
                aws_access_key_id = mark3r-profile-id
                aws_secret_access_key = mark3r-profile-key
                """);
        environment.put("AWS_SHARED_CREDENTIALS_FILE", "profiles");
        environment.put("AWS_PROFILE", "work");

        assertCredentialsSealed(
                "aws",
                "profile",
                Map.of("AWS_ACCESS_KEY_ID", "mark3r-profile-id", "AWS_SECRET_ACCESS_KEY", "mark3r-profile-key"));
    }

    private void assertCredentialsSealed(String provider, String from, Map<String, String> values) throws IOException {
        var more = Map.of(
                        "azure", "cloudConfig: env:C",
                        "openstack", "cloudConfig: env:C",
                        "vsphere", "cloudConfig: env:C, csiConfig: env:C")
                .getOrDefault(provider, "external: true");
        var block = provider.equals("kubevirt") ? "{infraNamespace: infra}" : "{}";
        Files.writeString(
                folder.resolve("kubeone.yaml"),
                MANIFEST.replace("none: {}", provider + ": " + block + "\n  " + more.replace(", ", "\n  ")));
        var file = from.equals("file") ? values : Map.<String, String>of();
        Files.writeString(
                folder.resolve("credentials.yaml"),
                file.entrySet().stream()
                        .map(entry -> entry.getKey() + ": " + entry.getValue() + "\n")
                        .collect(Collectors.joining("", "cloudConfig: ''\n", "")));
        if (from.equals("environment")) {
            environment.putAll(values);
        }
        cluster.plans(Samples.plan(), Samples.nothingToDo());

        assertThat(run("start-install", "-y", "-c", "credentials.yaml"))
                .as(err())
                .isZero();

        var history = temporal.getWorkflowClient()
                .fetchHistory(Names.clusterWorkflow("prod"))
                .toProtoText(false);
        assertThat(Unpacked.of(history + out() + err())).doesNotContain(PlantedSecrets.MARKER);
        var request = new Kubeconfigs(server()).requestOf("prod");
        var sealed = request.files().credentials();
        assertThat(sealed).containsOnlyKeys(FileBundle.CLOUD_CONTROLLER, FileBundle.MACHINE_CONTROLLER);
        assertThat(ClusterSecrets.open(cluster.key.opener()::open, sealed.get(FileBundle.CLOUD_CONTROLLER)))
                .contains(values.values());
    }
}
