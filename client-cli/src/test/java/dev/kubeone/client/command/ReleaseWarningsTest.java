package dev.kubeone.client.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kubeone.client.Samples;
import dev.kubeone.client.console.ConsoleContext;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Verifies that commands warn about an unsupported Kubernetes release but still succeed. */
final class ReleaseWarningsTest extends CommandCase {
    private static final String SUPPORTED = "2026-10-01T12:00:00Z";
    private static final String UNSUPPORTED = "2026-11-01T12:00:00Z";
    private static final String WARNING = "Kubernetes 1.34 reached its end of support on 2026-10-27";

    @BeforeEach
    void scriptPlan() {
        cluster.plans(Samples.plan());
    }

    @ParameterizedTest
    @ValueSource(strings = {"validate", "plan", "plan --upgrade"})
    void theTextHasTheWarningOnlyAfterTheEndOfSupport(String command) {
        assertThat(runAt(SUPPORTED, command)).isZero();
        assertThat(out() + err()).doesNotContain("end of support");

        assertThat(runAt(UNSUPPORTED, command)).isZero();
        assertThat(out()).containsOnlyOnce(WARNING);
    }

    @ParameterizedTest
    @ValueSource(strings = {"validate -o json", "plan -o json"})
    void theJsonHasTheWarning(String command) throws IOException {
        assertThat(runAt(UNSUPPORTED, command)).isZero();

        assertThat(json().path("warnings")).map(JsonNode::asText).anyMatch(warning -> warning.contains(WARNING));
    }

    @Test
    void aRunWarnsAndContinues() {
        // These follow the first plan: the plan to approve, then the final check.
        cluster.plans(Samples.plan(), Samples.nothingToDo());

        assertThat(runAt(UNSUPPORTED, "start-install -y")).isZero();

        assertThat(err()).containsOnlyOnce("warning: " + WARNING);
    }

    @Test
    void aResetDoesNotWarn() {
        assertThat(runAt(UNSUPPORTED, "plan --reset")).isZero();

        assertThat(out() + err()).doesNotContain("end of support");
    }

    @ParameterizedTest
    @ValueSource(strings = {"validate", "plan"})
    void theNewestReleaseWithMachineControllerGetsNoWarning(String command) throws IOException {
        environment.put("HCLOUD_TOKEN", "token");
        Files.writeString(
                folder.resolve("kubeone.yaml"),
                MANIFEST.replace("1.34.4", "1.37.2").replace("none: {}", "hetzner: {}"));

        assertThat(runAt(SUPPORTED, command)).isZero();

        assertThat(out()).doesNotContain("Kubernetes up to");
    }

    private int runAt(String instant, String command) {
        forget();
        var usual = console();
        var clock = Clock.offset(usual.clock(), Duration.between(usual.clock().instant(), Instant.parse(instant)));
        var console = new ConsoleContext(
                usual.out(), usual.err(), usual.in(), false, false, usual.environment(), usual.directory(), clock);
        return Program.run(command.split(" ", -1), console, (flags, purpose) -> server());
    }
}
