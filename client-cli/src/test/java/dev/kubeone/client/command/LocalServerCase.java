package dev.kubeone.client.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kubeone.client.console.ConsoleContext;
import dev.kubeone.client.local.LocalMode;
import dev.kubeone.client.local.ServerDiscovery;
import dev.kubeone.testing.DevServer;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Runs commands against a real local server of the test's own, without a worker. */
abstract class LocalServerCase {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    final Map<String, String> environment = new HashMap<>();

    @TempDir
    Path folder;

    @BeforeEach
    void useTheProgramThatIsThere() throws IOException {

        environment.put("XDG_STATE_HOME", folder.resolve("state").toString());
        environment.put("XDG_CONFIG_HOME", folder.resolve("config").toString());
        environment.put("XDG_CACHE_HOME", folder.resolve("cache").toString());
        environment.put("PATH", DevServer.program().getParent().toString());
        environment.put("HOSTNAME", "desk");
        Files.writeString(folder.resolve("kubeone.yaml"), CommandCase.MANIFEST);
    }

    @AfterEach
    void stop() {
        LocalMode.of(console()).stop();
    }

    int run(String... arguments) {
        var console = console();
        return Program.run(arguments, console, new ServerDiscovery(console));
    }

    ConsoleContext console() {
        return console(environment);
    }

    ConsoleContext console(Map<String, String> variables) {
        return new ConsoleContext(
                new PrintStream(out, true, UTF_8),
                new PrintStream(err, true, UTF_8),
                new BufferedReader(new StringReader("")),
                false,
                false,
                variables,
                folder,
                Clock.systemUTC());
    }

    void forget() {
        out.reset();
        err.reset();
    }

    String out() {
        return out.toString(UTF_8);
    }

    String err() {
        return err.toString(UTF_8);
    }
}
