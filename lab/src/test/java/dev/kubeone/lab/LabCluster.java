package dev.kubeone.lab;

import dev.kubeone.lab.Program.Ended;
import dev.kubeone.testing.DevServer;
import dev.kubeone.workflows.connection.RpcDeadlines;
import dev.kubeone.workflows.connection.ServerProfile;
import dev.kubeone.workflows.connection.TemporalConnection;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Real hosts, a Temporal server and a worker that are dedicated to one test. The server is a process with a database
 * file; the client and worker come from the distribution. Closing removes everything except the logs in {@link
 * #folder()}.
 */
public final class LabCluster implements AutoCloseable {
    private static final String AIR_GAP = "air-gap";
    private static final String AIR_GAP_GROUP = "64242";

    private final LabHosts hosts;
    private final Path folder;
    private final Map<String, String> environment;
    private final Path temporal;
    private final List<Program> workers = new ArrayList<>();
    private final DevServer server;
    private Path binaries;
    private boolean begun;
    private boolean installed;

    /** @param more additional environment variables for the worker */
    public LabCluster(int controlPlanes, int workerNodes, Map<String, String> more) {
        this(new LabHosts(controlPlanes, workerNodes), more);
    }

    /** @param hosts closed together with this cluster */
    public LabCluster(LabHosts hosts, Map<String, String> more) {
        this(hosts, more, Checkout.CLIENT.getParent());
    }

    /** @param binaries the directory with the client and worker of some build */
    public LabCluster(LabHosts hosts, Map<String, String> more, Path binaries) {
        this(hosts, more, binaries, newFolder());
    }

    /** @param folder empty, or with the state that an earlier instance has left */
    public LabCluster(LabHosts hosts, Map<String, String> more, Path binaries, Path folder) {
        this.binaries = binaries;
        this.hosts = hosts;
        temporal = Checkout.temporal();
        this.folder = folder;
        server = new DevServer(temporal, folder, List.of());
        environment = new HashMap<>(more);
        environment.put("TEMPORAL_ADDRESS", server.address());
        environment.put("TEMPORAL_NAMESPACE", "default");
        environment.put("KUBEONE_STATE", folder.resolve("state").toString());
        environment.putIfAbsent(
                "KUBEONE_KNOWN_HOSTS", folder.resolve("known_hosts").toString());
        environment.put("XDG_STATE_HOME", folder.resolve("person").toString());
        environment.put("XDG_CONFIG_HOME", folder.resolve("person/config").toString());
        connect();
    }

    private void connect() {
        TemporalConnection.open(ServerProfile.plain(server.address()), RpcDeadlines.WORKER)
                .close();
        allowThisPerson();
        startWorker();
    }

    private void allowThisPerson() {
        var line = client("key").mustSucceed().output();
        try {
            Files.createDirectories(folder.resolve("state"));
        } catch (IOException e) {
            throw new UncheckedIOException("could not create the worker's state directory", e);
        }
        write(folder.resolve("state/allowed_signers"), line);
    }

    public LabHosts hosts() {
        return hosts;
    }

    public Path folder() {
        return folder;
    }

    /** Writes a manifest with all hosts and the given cluster name. */
    public Path manifest(String cluster) {
        return write(cluster, hosts.manifest(cluster));
    }

    public Path write(String cluster, String text) {
        return write(folder.resolve(cluster + ".yaml"), text);
    }

    public static Path write(Path file, String text) {
        try {
            Files.createDirectories(file.toAbsolutePath().getParent());
            // A client may be reading the file.
            return Files.exists(file) && Files.readString(file).equals(text) ? file : Files.writeString(file, text);
        } catch (IOException e) {
            throw new UncheckedIOException("could not write " + file, e);
        }
    }

    /**
     * Installs the cluster that the tests of a class share. Whichever test runs first performs the install.
     * If the install fails, the other tests fail immediately.
     */
    void once(Runnable install) {
        if (installed) {
            return;
        }
        if (begun) {
            throw new IllegalStateException("the install that this test needs has failed");
        }
        begun = true;
        install.run();
        installed = true;
    }

    Ended install(Path manifest) {
        try (var client = startInstall(manifest)) {
            return client.await(Duration.ofMinutes(8));
        }
    }

    /** Starts an install without waiting for it to finish. */
    Program startInstall(Path manifest) {
        return start("start-install", manifest);
    }

    /** Starts an upgrade without waiting for it to finish. */
    Program startUpgrade(Path manifest) {
        return start("start-upgrade", manifest);
    }

    /** Starts an apply without waiting for it to finish. */
    Program startApply(Path manifest) {
        return start("apply", manifest);
    }

    /** Starts a reset without waiting for it to finish. */
    Program startReset(Path manifest) {
        return start("start-reset", manifest);
    }

    private Program start(String command, Path manifest) {
        return Program.start(environment, List.of(binary("client"), command, "-y", "-m", manifest.toString()));
    }

    /** Starts the client without waiting for it to finish. */
    public Program startClient(List<String> arguments) {
        var command = new ArrayList<>(List.of(binary("client")));
        command.addAll(arguments);
        return Program.start(environment, command);
    }

    /** Starts the {@code kubeone} launcher in {@link #folder()}, where it writes its files. */
    public Program startLauncher(String... arguments) {
        var launcher = Stream.of(
                "env", "-C", folder.toString(), binaries.resolve("kubeone").toString());
        return Program.start(
                environment, Stream.concat(launcher, Stream.of(arguments)).toList());
    }

    public Ended client(String... arguments) {
        var command = new ArrayList<>(List.of(binary("client")));
        command.addAll(Arrays.asList(arguments));
        return Program.run(environment, command.toArray(String[]::new));
    }

    private String binary(String name) {
        return binaries.resolve("kubeone-" + name).toString();
    }

    /** Continues with this checkout's client and worker, on the same state. */
    void upgradeProduct() {
        workers.forEach(Program::close);
        binaries = Checkout.CLIENT.getParent();
        startWorker();
    }

    /** Starts over without the worker's state, the user's keys and Temporal's database. */
    public void loseState() {
        workers.forEach(Program::close);
        server.kill();
        Program.run(Map.of(), "env", "-C", folder.toString(), "sh", "-c", "rm -r state person temporal.db*")
                .mustSucceed();
        server.start();
        connect();
    }

    public void startWorker() {
        var confined = Files.exists(folder.resolve(AIR_GAP))
                ? Stream.of("setpriv", "--regid", AIR_GAP_GROUP, "--clear-groups")
                : Stream.<String>empty();
        workers.add(Program.start(
                environment,
                Stream.concat(confined, Stream.of(binary("worker"))).toList()));
    }

    /** From now on, the hosts can reach only each other, and workers only the hosts and Temporal. */
    public void openAirGap() {
        hosts.lab("air-gap", "on", AIR_GAP_GROUP);
        write(folder.resolve(AIR_GAP), "");
        replaceWorker();
    }

    /** Returns the addresses across the air gap to which a connection has been attempted. */
    public List<String> attemptsAcrossAirGap() {
        return hosts.lab("air-gap", "attempts").lines().toList();
    }

    /** Sends SIGKILL to the most recently started worker. Its jobs continue to run on the hosts. */
    public void killWorker() {
        workers.get(workers.size() - 1).kill();
    }

    void replaceWorker() {
        killWorker();
        startWorker();
    }

    /** Returns the peak resident memory of the most recently started worker. */
    long workerPeakBytes() throws IOException {
        var status = Path.of("/proc/" + workers.get(workers.size() - 1).pid() + "/status");
        return Files.readAllLines(status).stream()
                .filter(line -> line.startsWith("VmHWM:"))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) * 1024)
                .findFirst()
                .orElseThrow();
    }

    /** Returns the output of all workers. */
    public String workerOutput() {
        return workers.stream().map(Program::text).collect(Collectors.joining("\n"));
    }

    /** Returns all events of the cluster's latest run, including activity inputs and results. */
    public String history(String cluster) {
        return Program.run(
                        Map.of(),
                        temporal.toString(),
                        "workflow",
                        "show",
                        "--address",
                        environment.get("TEMPORAL_ADDRESS"),
                        "--workflow-id",
                        "cluster/" + cluster,
                        "--output",
                        "json")
                .mustSucceed()
                .output();
    }

    /** Returns "name status" for each node, as reported by the API server. */
    public List<String> nodes() {
        return hosts.onHost(
                        hosts.controlPlane(1),
                        "kubectl --kubeconfig /etc/kubernetes/admin.conf get nodes --no-headers | awk '{print $1, $2}'")
                .lines()
                .toList();
    }

    /** Returns the contents of all files that the worker stores: run logs, models and records. */
    public String stateFiles() {
        var state = folder.resolve("state");
        if (!Files.isDirectory(state)) {
            return "";
        }
        try (var files = Files.walk(state)) {
            var text = new StringBuilder();
            for (var file : files.filter(Files::isRegularFile).toList()) {
                text.append(new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1));
            }
            return text.toString();
        } catch (IOException e) {
            throw new UncheckedIOException("reading " + state, e);
        }
    }

    /** Saves the histories of all runs for the workflow replay test. */
    private void keepHistories(Path kept) {
        var profile = ServerProfile.plain(server.address());
        try (var connection = TemporalConnection.open(profile, RpcDeadlines.COMMAND)) {
            var client = connection.client();
            client.listExecutions("").forEach(run -> {
                var execution = run.getExecution();
                write(
                        kept.resolve(run.getWorkflowType() + "-" + execution.getRunId() + ".json"),
                        client.fetchHistory(execution.getWorkflowId(), execution.getRunId())
                                        .toJson(false) + "\n");
            });
        }
    }

    private static Path newFolder() {
        try {
            return Files.createTempDirectory(Checkout.outputs(), "cluster-");
        } catch (IOException e) {
            throw new UncheckedIOException("could not create a directory", e);
        }
    }

    @Override
    public void close() {
        try {
            Optional.ofNullable(System.getenv("KUBEONE_RECORD_HISTORIES"))
                    .map(Path::of)
                    .ifPresent(this::keepHistories);
        } finally {
            workers.forEach(Program::close);
            server.close();
            try (hosts) {
                hosts.keepJournals(folder);
            }
        }
    }
}
