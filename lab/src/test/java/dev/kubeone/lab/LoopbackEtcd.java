package dev.kubeone.lab;

import dev.kubeone.hosts.Command;
import dev.kubeone.hosts.CommandResult;
import dev.kubeone.hosts.HostAddress;
import dev.kubeone.hosts.HostSession;
import dev.kubeone.hosts.Hosts;
import dev.kubeone.model.etcd.EtcdStatus;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.steps.Example;
import dev.kubeone.steps.etcd.space.EtcdGateway;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;

/**
 * Three real etcd processes on the loopback interface. Each stands for a control plane host: the product's scripts run on
 * this machine, with the member's port and directory in place of the host's.
 */
final class LoopbackEtcd implements Hosts {
    static final long QUOTA = 16_000_000;

    private static final List<String> NAMES = List.of("cp-1", "cp-2", "cp-3");
    private static final Duration LIMIT = Duration.ofSeconds(60);

    private final Path binary;
    private final Path folder;
    private final Map<String, Integer> clientPorts = new TreeMap<>();
    private final Map<String, Integer> peerPorts = new TreeMap<>();
    private final Map<String, Program> running = new TreeMap<>();
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    LoopbackEtcd(Path binary, Path folder) throws IOException {
        this.binary = binary;
        this.folder = folder;
        for (var name : NAMES) {
            clientPorts.put(name, freePort());
            peerPorts.put(name, freePort());
            var root = folder.resolve(name);
            Files.createDirectories(root.resolve("manifests"));
            Files.writeString(
                    root.resolve("manifests/etcd.yaml"),
                    "    - --name=" + name + "\n    - --data-dir=" + root.resolve("data") + "\n");
            // curl requires these files to exist, even without TLS.
            var pki = Files.createDirectories(root.resolve("pki/etcd"));
            for (var file : List.of("ca.crt", "healthcheck-client.crt", "healthcheck-client.key")) {
                Files.createFile(pki.resolve(file));
            }
        }
    }

    /** Returns the etcd servers that the lab's mirror has built. */
    static List<Path> binaries() throws IOException {
        var build = Path.of(System.getenv().getOrDefault("LAB_CACHE", "/var/cache/kubeone-lab"), "build");
        try (var builds = Files.list(build)) {
            return builds.filter(path -> path.getFileName().toString().startsWith("etcd-v"))
                    .map(path -> path.resolve("etcd"))
                    .sorted()
                    .toList();
        }
    }

    List<HostConfig> controlPlanes() {
        return NAMES.stream()
                .map(name -> Example.controlPlane(name, "192.0.2.1" + name.charAt(3)))
                .toList();
    }

    EtcdGateway gateway() {
        return new EtcdGateway("demo", controlPlanes(), (host, command) -> run(host.displayName(), command));
    }

    /** Starts the members that are not running, and waits until all are healthy. */
    void start() {
        NAMES.stream().filter(name -> !running.containsKey(name)).forEach(this::start);
        await(status -> status.healthyLeaderLast().size() == NAMES.size());
    }

    private void start(String name) {
        var client = "http://127.0.0.1:" + clientPorts.get(name);
        running.put(
                name,
                Program.start(
                        Map.of(),
                        List.of(
                                binary.toString(),
                                "--name=" + name,
                                "--data-dir=" + folder.resolve(name + "/data"),
                                "--listen-client-urls=" + client,
                                "--advertise-client-urls=" + client,
                                "--listen-peer-urls=" + peerUrl(name),
                                "--initial-advertise-peer-urls=" + peerUrl(name),
                                "--initial-cluster="
                                        + NAMES.stream()
                                                .map(each -> each + "=" + peerUrl(each))
                                                .collect(Collectors.joining(",")),
                                // Keeps the leader on a busy machine.
                                "--election-timeout=3000",
                                "--quota-backend-bytes=" + QUOTA)));
    }

    private String peerUrl(String name) {
        return "http://127.0.0.1:" + peerPorts.get(name);
    }

    void kill(String name) {
        running.remove(name).kill();
    }

    EtcdStatus await(Predicate<EtcdStatus> condition) {
        return Awaitility.await()
                .atMost(LIMIT)
                .pollInterval(Duration.ofMillis(500))
                .until(gateway()::status, condition);
    }

    /** Returns "host path" for each request that the product has sent, except those of a status. */
    List<String> requests() {
        return requests;
    }

    /** Sends a request to the first member that is running. */
    String post(String path, String body) {
        var port = clientPorts.get(running.keySet().iterator().next());
        var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .timeout(LIMIT)
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
        try {
            return http.send(request, HttpResponse.BodyHandlers.ofString()).body();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted while waiting for etcd", e);
        }
    }

    private CommandResult run(String host, Command command) {
        if (command.name().equals("etcd-request")) {
            requests.add(host + " " + command.environment().get("REQUEST_PATH"));
        }
        var script = command.script()
                .replace("https://127.0.0.1:2379", "http://127.0.0.1:" + clientPorts.get(host))
                .replace("/etc/kubernetes", folder.resolve(host).toString());
        var ended = Program.run(command.environment(), "bash", "-c", script);
        return ended.code() == 0
                ? new CommandResult(0, ended.output(), "")
                : new CommandResult(ended.code(), "", ended.output());
    }

    @Override
    public HostSession session(HostAddress address) {
        return (HostSession) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {HostSession.class}, (proxy, method, arguments) -> {
                    if (!method.getName().equals("run")) {
                        throw new UnsupportedOperationException(method.getName());
                    }
                    return run(address.name(), (Command) arguments[0]);
                });
    }

    private static int freePort() throws IOException {
        try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    @Override
    public void close() {
        running.values().forEach(Program::kill);
    }
}
