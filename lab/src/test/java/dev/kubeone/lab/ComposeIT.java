package dev.kubeone.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.testing.DevServer;
import dev.kubeone.testing.NeedsLab;
import dev.kubeone.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Runs the commands of docs/guides/production.md with Docker Compose. Environment, mounts, health checks and the worker's
 * Dockerfile are the shipped ones. Only the images and the published ports differ, and the Web UI is not started.
 */
@NeedsLab
@ResourceLock(LabHosts.USUAL)
@Tag(Tier.RELEASE)
class ComposeIT {
    private static final String STAND_INS = """
            services:
              postgresql: {image: lab/compose-postgres}
              schema: {image: lab/compose-admin-tools}
              temporal: {image: lab/compose-server}
              namespace: {image: lab/compose-admin-tools}
              ui: {profiles: [not-tested]}
              worker:
                image: %s
                build: {context: ., args: {BASE: lab/compose-java}}
            """;

    /** Debian 12 has Compose 1, which lacks --wait. The test runs as root, perhaps without sudo. */
    private static final String SHELL = """
            set -e
            cd "$RECIPE"
            sudo() { "$@"; }
            if ! command docker compose version >/dev/null 2>&1; then
              docker() {
                if [ "$1" != compose ]; then command docker "$@"; return; fi
                local word words=()
                for word in "${@:2}"; do if [ "$word" != --wait ]; then words+=("$word"); fi; done
                docker-compose "${words[@]}"
              }
            fi
            """;

    /** The database's container is a host without sshd. */
    private static final String MANIFEST = """
            apiVersion: kubeone.k8c.io/v1beta2
            kind: KubeOneCluster
            name: prod
            versions: {kubernetes: 1.34.4}
            cloudProvider: {none: {}}
            controlPlane:
              hosts:
              - {publicAddress: %s, sshUsername: op, sshPrivateKeyFile: /ssh/id_ed25519}
            """;

    private final String project = "compose-it-" + UUID.randomUUID().toString().substring(0, 8);
    private final String server = "127.0.0.1:" + DevServer.freePort();

    @TempDir
    private Path folder;

    @BeforeEach
    void copyWhatTheRecipeUses() throws IOException {
        Program.run(Map.of(), Checkout.ROOT.resolve("lab/compose/stand-ins.sh").toString())
                .mustSucceed();
        shell("""
                cp -r "$CHECKOUT"/{deploy,.dockerignore} .
                mkdir target
                cp "$CHECKOUT"/target/kubeone-*.tar.gz target/
                ln -s "$CHECKOUT/target/kubeone" target/kubeone
                """).mustSucceed();
        Files.writeString(
                folder.resolve("docker-compose.yml"),
                withOwnPorts(Files.readString(Checkout.ROOT.resolve("docker-compose.yml"))));
        Files.writeString(folder.resolve("docker-compose.override.yml"), STAND_INS.formatted(project));
    }

    @AfterEach
    void removeContainersAndImage() {
        shell("docker compose down --volumes --timeout 1; docker image rm --force " + project)
                .mustSucceed();
    }

    @Test
    void theDocumentedCommandsStartAServerAndAWorkerThatAcceptsTheUsersKey() throws IOException {
        var started = shell(withOwnPorts(documentedCommands()));
        assertThat(started.code()).as(() -> started.output() + logs()).isZero();
        assertThat(started.output()).contains("No clusters found");
        Awaitility.await("the worker to poll")
                .atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofSeconds(2))
                .untilAsserted(() -> assertThat(logs()).contains("is polling task queue kubeone in namespace default"));

        assertThat(inWorker("id -u")).isEqualTo("10001");
        assertThat(inWorker("cat /ssh/id_ed25519 /ssh/known_hosts /ssh/allowed_signers"))
                .contains("PRIVATE KEY", "ssh-ed25519");
        assertThat(Files.getPosixFilePermissions(folder.resolve("ssh")))
                .isEqualTo(PosixFilePermissions.fromString("rwx------"));
        assertThat(logs()).as("Helm's native library loads").doesNotContain("Helm releases need it");

        var database = inWorker("getent hosts postgresql").split("\\s")[0];
        Files.writeString(folder.resolve("kubeone.yaml"), MANIFEST.formatted(database));
        assertThat(shell("target/kubeone/bin/kubeone-client plan --address " + server)
                        .output())
                .as("the worker accepts the signature and tries the host")
                .containsIgnoringCase("connection refused");
    }

    /** The first block of commands, without the build that has already run. */
    private static String documentedCommands() throws IOException {
        var block = Files.readString(Checkout.ROOT.resolve("docs/guides/production.md"))
                .split("```", -1)[1];
        assertThat(block).contains("./mvnw", "docker compose up");
        return block.replaceFirst("(?m)^\\./mvnw .*$", "");
    }

    private String withOwnPorts(String text) {
        return text.replace("\"127.0.0.1:7233:", "\"" + server + ":")
                .replace("=127.0.0.1:7233", "=" + server)
                .replace("\"127.0.0.1:9464:", "\"127.0.0.1::");
    }

    private String inWorker(String command) {
        return shell("docker compose exec -T worker " + command)
                .mustSucceed()
                .output()
                .strip();
    }

    private String logs() {
        return shell("docker compose logs --no-color --tail 20 temporal worker").output();
    }

    private Program.Ended shell(String commands) {
        var environment = Map.of(
                "RECIPE", folder.toString(),
                "CHECKOUT", Checkout.ROOT.toString(),
                "COMPOSE_PROJECT_NAME", project,
                "DOCKER_BUILDKIT", "0",
                "XDG_STATE_HOME", folder.resolve("state").toString());
        try (var program = Program.start(environment, List.of("bash", "-c", SHELL + commands))) {
            return program.await(Duration.ofMinutes(8));
        }
    }
}
