package dev.kubeone.lab;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The shipped client in local mode. The directory is its working directory and state home.
 *
 * @param more additional environment variables
 */
public record LocalClient(Path directory, Map<String, String> more) implements AutoCloseable {
    static final Map<String, String> SIMULATED =
            Map.of("KUBEONE_HOSTS", "simulated", "KUBEONE_SIMULATION_SPEED", "100");

    /** With simulated hosts. */
    LocalClient(Path directory) {
        this(directory, SIMULATED);
    }

    /** Sends SIGKILL to the server and the worker, as the end of a CI job does. */
    public void vanish() throws IOException {
        for (var pid : json("local", "status").findValues("pid")) {
            ProcessHandle.of(pid.asLong()).filter(any -> pid.asLong() > 0).ifPresent(process -> {
                process.destroyForcibly();
                process.onExit().join();
            });
        }
    }

    public Program.Ended client(String... arguments) {
        return Program.run(environment(), command(arguments).toArray(String[]::new));
    }

    /** Runs a command line with the same environment, and with {@code KUBEONE_HOME}. */
    Program.Ended shell(String line) {
        var home = "KUBEONE_HOME=" + Checkout.ROOT.resolve("target/kubeone");
        return Program.run(environment(), "env", "-C", directory.toString(), home, "bash", "-c", line);
    }

    public Program start(String... arguments) {
        return Program.start(environment(), command(arguments));
    }

    private List<String> command(String... arguments) {
        var command = new ArrayList<>(List.of("env", "-C", directory.toString(), Checkout.CLIENT.toString()));
        command.addAll(List.of(arguments));
        return command;
    }

    private Map<String, String> environment() {
        var all = new HashMap<>(more);
        all.put("XDG_STATE_HOME", directory.toString());
        all.put("XDG_CONFIG_HOME", directory.resolve("config").toString());
        return all;
    }

    /** Runs the client with {@code -o json} and parses the output. */
    JsonNode json(String... arguments) throws IOException {
        var command = new ArrayList<>(List.of(arguments));
        command.addAll(List.of("-o", "json"));
        return new ObjectMapper()
                .readTree(client(command.toArray(String[]::new)).output());
    }

    @Override
    public void close() {
        client("local", "stop").mustSucceed();
    }
}
