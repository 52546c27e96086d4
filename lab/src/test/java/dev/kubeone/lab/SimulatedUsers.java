package dev.kubeone.lab;

import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.workflows.connection.RpcDeadlines;
import dev.kubeone.workflows.connection.ServerProfile;
import dev.kubeone.workflows.connection.TemporalConnection;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.awaitility.core.ConditionTimeoutException;

/** The users and workers of a Temporal server with simulated hosts. Each has its own state directory and keys. */
final class SimulatedUsers {
    private final Path folder;
    private final String address;
    private final Map<String, String> signers = new TreeMap<>();

    SimulatedUsers(Path folder, String address) {
        this.folder = folder;
        this.address = address;
    }

    /** Waits for the server, and returns a connection that does not sign requests. */
    TemporalConnection connect() {
        return SimulatedSite.patiently("the Temporal server")
                .ignoreException(OperatorException.class)
                .until(() -> TemporalConnection.open(ServerProfile.plain(address), RpcDeadlines.COMMAND), any -> true);
    }

    /** Returns when the worker is polling. */
    Program startWorker(String name, Map<String, String> more) {
        var environment = new TreeMap<>(environment(name));
        environment.put(
                "KUBEONE_ALLOWED_SIGNERS", folder.resolve("allowed_signers").toString());
        environment.put("KUBEONE_WORKER_JAVA_OPTS", "-XX:TieredStopAtLevel=1");
        environment.putAll(more);
        var worker = Program.start(environment, List.of(Checkout.WORKER.toString()));
        try {
            SimulatedSite.patiently("the worker to poll")
                    .until(() -> worker.text().contains(" is polling task queue "));
        } catch (ConditionTimeoutException never) {
            worker.kill();
            throw never;
        }
        return worker;
    }

    /** Creates a user's key and lists it with these options of {@code allowed_signers}. */
    void allow(String user, String options) {
        var key =
                run(Checkout.CLIENT, user, "key").mustSucceed().output().strip().split(" ", 2)[1];
        signers.put(user, user + " " + options + " " + key);
        write("allowed_signers", String.join("\n", signers.values()));
    }

    void revoke(String user) {
        signers.remove(user);
        write("allowed_signers", String.join("\n", signers.values()));
    }

    Program.Ended run(Path launcher, String user, String... arguments) {
        return Program.run(environment(user), command(launcher, arguments).toArray(String[]::new));
    }

    Program start(String user, String... arguments) {
        return Program.start(environment(user), command(Checkout.CLIENT, arguments));
    }

    private List<String> command(Path launcher, String... arguments) {
        var command = new ArrayList<>(List.of("env", "-C", folder.toString(), launcher.toString()));
        command.addAll(List.of(arguments));
        return command;
    }

    private Map<String, String> environment(String user) {
        return Map.of(
                "TEMPORAL_ADDRESS",
                address,
                "KUBEONE_HOSTS",
                "simulated",
                "HOSTNAME",
                user,
                "XDG_CONFIG_HOME",
                folder.resolve(user + "/config").toString(),
                "XDG_STATE_HOME",
                folder.resolve(user).toString());
    }

    /** Writes a file in the directory in which the clients run. */
    void write(String name, String text) {
        try {
            Files.createDirectories(folder.resolve(name).getParent());
            Files.writeString(folder.resolve(name), text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
