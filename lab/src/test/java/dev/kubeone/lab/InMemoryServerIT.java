package dev.kubeone.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.testing.Slow;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** The shipped client in local mode, on a machine where the Temporal CLI is unavailable. */
@ResourceLock(LabHosts.USUAL)
@Slow
class InMemoryServerIT {
    private static final String ALLOW = "KUBEONE_ALLOW_IN_MEMORY=1";

    @TempDir
    private Path directory;

    private String path;

    @BeforeEach
    void hideTemporal() throws IOException {
        path = LinkedTools.of(directory.resolve("bin"), LinkedTools.OF_LAUNCHERS)
                .toString();
    }

    @AfterEach
    void stop() {
        client("KUBEONE_HOSTS=real", "local", "stop").mustSucceed();
    }

    @Test
    void realHostsUseItOnlyOnRequest() {
        var refused = client("KUBEONE_HOSTS=real", "local", "start");
        assertThat(refused.code()).isEqualTo(10);
        assertThat(refused.output()).contains("the Temporal CLI was not found", "install temporal", ALLOW);
        assertThat(running()).isEmpty();

        assertThat(client("KUBEONE_HOSTS=simulated", "local", "start")
                        .mustSucceed()
                        .output())
                .contains("using the in-memory");
        var stillRefused = client("KUBEONE_HOSTS=real", "local", "start");
        assertThat(stillRefused.code()).isEqualTo(10);
        assertThat(stillRefused.output()).contains("the running server is the in-memory", "local stop", ALLOW);
        assertThat(running()).containsExactly("test-server", "simulated");
        assertThat(client("KUBEONE_HOSTS=real", "status", "prod").output())
                .as("runs can be inspected")
                .doesNotContain(ALLOW);

        client("KUBEONE_HOSTS=real", "local", "stop").mustSucceed();
        client(ALLOW, "local", "start").mustSucceed();
        assertThat(running()).containsExactly("test-server", "real");
    }

    private List<String> running() {
        var status =
                client("KUBEONE_HOSTS=real", "local", "status", "-o", "json").json();
        return status.findValuesAsText("kind").stream()
                .filter(kind -> !kind.isEmpty())
                .toList();
    }

    /** Without HOME, the launcher starts no background process to fill its cache. */
    private Program.Ended client(String variable, String... arguments) {
        var command = new ArrayList<>(List.of(
                "env",
                "-i",
                variable,
                "KUBEONE_OFFLINE=1",
                "PATH=" + path,
                "JAVA_HOME=" + System.getProperty("java.home"),
                "XDG_STATE_HOME=" + directory,
                "KUBEONE_CLIENT_JAVA_OPTS=-Duser.home=" + directory,
                Checkout.CLIENT.toString()));
        command.addAll(List.of(arguments));
        return Program.run(Map.of(), command.toArray(String[]::new));
    }
}
