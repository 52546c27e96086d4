package dev.kubeone.client.warmup;

import dev.kubeone.client.command.Program;
import dev.kubeone.client.console.ConsoleContext;
import dev.kubeone.client.local.ServerDiscovery;
import dev.kubeone.client.output.Logging;
import dev.kubeone.sealing.WorkerKey;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import java.util.jar.JarFile;
import java.util.regex.Pattern;

/**
 * Runs common commands against an in-memory server so that the launcher can archive the loaded classes for faster
 * startup. Contacts no external service and removes its temporary files.
 */
public final class WarmUp {
    private static final String MANIFEST = "kubeone.yaml";

    /** Appended to the manifest to exercise secret sealing. */
    private static final String SECRET = """
            containerRuntime:
              containerd:
                registries:
                  registry.example.org: {auth: {username: demo, password: demo}}
            """;

    private static final Pattern OTHER_CLASSES = Pattern.compile(
            "((?:dev/kubeone/(?:client|model|sealing|workflows)|io/temporal/api/(?:common|enums|history|sdk|workflow))/.*)\\.class");

    private final Path directory;
    private final String address;

    private WarmUp(Path directory, String address) {
        this.directory = directory;
        this.address = address;
    }

    public static void main(String[] arguments) throws IOException, ClassNotFoundException {
        all();
        loadOtherClasses();
        // Exit explicitly so that connection threads do not keep the process alive.
        System.exit(0);
    }

    /** @throws IllegalStateException with the error output of a command that failed */
    static void all() throws IOException {
        Logging.quiet();
        var directory = Files.createTempDirectory("kubeone-warm-up");
        try (var server = new WarmUpServer(WorkerKey.in(directory).publicKeyset())) {
            var commands = new WarmUp(directory, server.address());
            commands.run("--help");
            Files.writeString(directory.resolve(MANIFEST), commands.run("config", "print") + SECRET);
            commands.run("validate", "-m", MANIFEST);
            commands.run("status", WarmUpServer.CLUSTER);
            commands.run("plan", "-m", MANIFEST);
        } finally {
            remove(directory);
        }
    }

    /** The stub server cannot stand in for local mode or answer every command, so their classes are only loaded. */
    private static void loadOtherClasses() throws IOException, ClassNotFoundException {
        for (var path : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            try (var jar = new JarFile(path)) {
                for (var entry : Collections.list(jar.entries())) {
                    var name = OTHER_CLASSES.matcher(entry.getName());
                    if (name.matches()) {
                        Class.forName(name.group(1).replace('/', '.'), false, WarmUp.class.getClassLoader());
                    }
                }
            }
        }
    }

    private String run(String... command) {
        var out = new ByteArrayOutputStream();
        var err = new ByteArrayOutputStream();
        var console = new ConsoleContext(
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8),
                new BufferedReader(Reader.nullReader()),
                false,
                false,
                Map.of(
                        "TEMPORAL_ADDRESS",
                        address,
                        "XDG_STATE_HOME",
                        directory.toString(),
                        "HOME",
                        directory.toString()),
                directory,
                Clock.systemUTC());
        var code = Program.run(command, console, new ServerDiscovery(console));
        if (code != 0) {
            throw new IllegalStateException(String.join(" ", command) + " exited with code " + code + ": "
                    + err.toString(StandardCharsets.UTF_8));
        }
        return out.toString(StandardCharsets.UTF_8);
    }

    private static void remove(Path directory) throws IOException {
        try (var all = Files.walk(directory)) {
            for (var path : all.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(path);
            }
        }
    }
}
