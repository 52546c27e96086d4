package dev.kubeone.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Gives an install recognizable secrets, and searches histories, logs and process lists for them. */
public record PlantedSecrets(LabCluster cluster) {
    public static final String MARKER = "mark3r-of-a-registry-password";

    private static final String WEBHOOK_MARKER = "mark3r-of-a-webhook";

    /** Matches a real key header, but not the redactor's pattern, which appears in the redactor's process arguments. */
    private static final Pattern PRIVATE_KEY = Pattern.compile("-----BEGIN [A-Z ]*PRIVATE KEY-----");

    private static final Pattern JOIN_TOKEN = Pattern.compile("\\b[a-z0-9]{6}\\.[a-z0-9]{16}\\b");

    public static final Map<String, String> ENVIRONMENT = Map.of(
            "E2E_REGISTRY_USER",
            "e2e",
            "E2E_REGISTRY_PASSWORD",
            MARKER,
            // Nothing listens on this port. The resulting error messages must not contain the secret either.
            "KUBEONE_WEBHOOK_URL",
            "http://127.0.0.1:9/hook",
            "KUBEONE_WEBHOOK_SECRET",
            WEBHOOK_MARKER);

    public static final String MANIFEST = """
            containerRuntime:
              containerd:
                registries:
                  registry.example.test:
                    auth:
                      username: env:E2E_REGISTRY_USER
                      password: env:E2E_REGISTRY_PASSWORD
            """;

    /** Records the command lines on a control plane that joins, until {@link #assertNoneLeaked}. */
    void watchProcesses() {
        cluster.hosts()
                .onHost(
                        cluster.hosts().controlPlane(2),
                        "systemd-run --unit=watch-processes sh -c 'while sleep 0.5; do ps axww -o args; done >/run/processes'");
    }

    void assertNoneLeaked(String name) {
        var processes = cluster.hosts()
                .onHost(cluster.hosts().controlPlane(2), "systemctl stop watch-processes; sort -u /run/processes");
        assertThat(processes).contains("kubeadm join");
        var history = cluster.history(name);
        var logs = cluster.workerOutput() + cluster.stateFiles();
        var asHeader = Base64.getEncoder().encodeToString(("e2e:" + MARKER).getBytes(StandardCharsets.UTF_8));

        assertThat(cluster.hosts().onHost(cluster.hosts().controlPlane(1), "cat /etc/containerd/certs.d/*/hosts.toml"))
                .as("the password is configured on the host")
                .contains(asHeader);
        for (var text : List.of(history, logs, processes)) {
            assertThat(text)
                    .isNotEmpty()
                    .doesNotContain(MARKER)
                    .doesNotContain(WEBHOOK_MARKER)
                    .doesNotContain(asHeader)
                    .doesNotContainPattern(PRIVATE_KEY);
            assertThat(JOIN_TOKEN.matcher(text).results().map(match -> match.group()))
                    .as("join tokens")
                    .isEmpty();
        }
    }
}
