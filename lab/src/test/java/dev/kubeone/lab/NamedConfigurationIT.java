package dev.kubeone.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.testing.DevServer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The shipped client and worker exit when the configuration file that they are given does not exist. */
class NamedConfigurationIT {
    @TempDir
    private Path folder;

    @Test
    void theClientStartsNoLocalServer() {
        var environment = Map.of("TEMPORAL_CONFIG_FILE", missing(), "XDG_STATE_HOME", folder.toString());
        try {
            assertRefused(Program.run(environment, Checkout.CLIENT.toString(), "list"));
            assertThat(folder.resolve("kubeone/temporal.db")).doesNotExist();
        } finally {
            Program.run(environment, Checkout.CLIENT.toString(), "local", "stop")
                    .mustSucceed();
        }
    }

    @Test
    void theWorkerDoesNotConnectWithTheRemainingSettings() {
        var environment = Map.of(
                "TEMPORAL_CONFIG_FILE",
                missing(),
                "TEMPORAL_ADDRESS",
                "127.0.0.1:" + DevServer.freePort(),
                "KUBEONE_TRUST",
                "server",
                "KUBEONE_STATE",
                folder.toString());
        try (var worker = Program.start(environment, List.of(Checkout.WORKER.toString()))) {
            assertRefused(worker.await(Duration.ofMinutes(2)));
        }
    }

    private String missing() {
        return folder.resolve("missing.toml").toString();
    }

    private void assertRefused(Program.Ended ended) {
        assertThat(ended.output()).contains(missing(), "the file does not exist", "TEMPORAL_CONFIG_FILE");
        assertThat(ended.code()).isEqualTo(2);
    }
}
