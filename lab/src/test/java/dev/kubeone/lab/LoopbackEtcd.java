package dev.kubeone.lab;

import dev.kubeone.hosts.Command;
import dev.kubeone.hosts.CommandResult;
import dev.kubeone.hosts.HostAddress;
import dev.kubeone.hosts.HostSession;
import dev.kubeone.hosts.Hosts;
import dev.kubeone.hosts.Job;
import dev.kubeone.hosts.JobResult;
import dev.kubeone.model.etcd.EtcdStatus;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.steps.Example;
import dev.kubeone.steps.etcd.EtcdCheck;
import dev.kubeone.steps.etcd.report.EtcdJson;
import dev.kubeone.steps.etcd.space.DefragmentJobs;
import dev.kubeone.steps.etcd.space.EtcdGateway;
import dev.kubeone.steps.hosts.HostAddresses;
import dev.kubeone.steps.observe.HostFactsParser;
import dev.kubeone.steps.observe.HostObserver;
import dev.kubeone.testing.DevServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Proxy;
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
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/**
 * Three real etcd processes on the loopback interface. Each stands for a control plane host: the product's scripts run on
 * this machine, with the member's port and directory in place of the host's.
 */
final class LoopbackEtcd implements Hosts {
    static final long QUOTA = 16_000_000;

    static final List<String> NAMES = List.of("cp-1", "cp-2", "cp-3");
    private static final Duration LIMIT = Duration.ofSeconds(60);

    /** Stands for containerd: runs the scratch etcd in a network namespace of its own. */
    private static final String CTR = """
            timeout() { shift; "$@"; }
            ctr() {
              echo 'level=warning msg=DEPRECATION' >&2
              case "$3 $4" in
                run*)
                  while [[ $1 != etcd ]]; do shift; done
                  shift
                  unshare --net sh -c 'echo $$ >"$0" && ip link set lo up && exec "$@"' "$WORK/pid" "$ETCD" "${@/#\\/work/$WORK}" ;;
                'tasks list') echo "$scratch $(cat "$WORK/pid") RUNNING" ;;
                'tasks delete') kill -9 "$(cat "$WORK/pid")" ;;
              esac
            }
            """;

    private Path binary;
    private int snapshotCount = 10_000;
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
            clientPorts.put(name, DevServer.freePort());
            peerPorts.put(name, DevServer.freePort());
            var root = folder.resolve(name);
            Files.createDirectories(root.resolve("manifests"));
            Files.writeString(
                    root.resolve("manifests/etcd.yaml"),
                    "    - --name=" + name + "\n    - --data-dir=" + root.resolve("data")
                            + "\n    image: example/etcd:0\n");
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

    /** Members that start from now on run this binary. */
    void use(Path other) {
        binary = other;
    }

    void start(String name) {
        start(name, NAMES, "new");
    }

    /** Adds a member as kubeadm does: as a learner, which is promoted once it has caught up. */
    void join(String name, Runnable afterEachChange) {
        var id = EtcdJson.parse(accepted(
                        "/v3/cluster/member/add", "{\"isLearner\":true,\"peerURLs\":[\"" + peerUrl(name) + "\"]}"))
                .at("/member/ID")
                .asText();
        afterEachChange.run();
        start(name, Stream.concat(running.keySet().stream(), Stream.of(name)).toList(), "existing");
        await(status ->
                status.members().stream().anyMatch(member -> member.host().equals(name) && member.raftIndex() > 0));
        afterEachChange.run();
        accepted("/v3/cluster/member/promote", "{\"ID\":\"" + id + "\"}");
        afterEachChange.run();
    }

    /** Repeats a request, because etcd refuses membership changes for a few seconds after a member has connected. */
    String accepted(String path, String body) {
        return Awaitility.await()
                .atMost(LIMIT)
                .ignoreException(UncheckedIOException.class)
                .until(() -> post(path, body), response -> response.contains("header"));
    }

    /** Members that start from now on write a raft snapshot after this many entries. */
    void snapshotEvery(int entries) {
        snapshotCount = entries;
    }

    Path data(String name) {
        return folder.resolve(name + "/data");
    }

    Program process(String name) {
        return running.get(name);
    }

    void stop(String name) {
        running.remove(name).close();
    }

    String initialCluster(List<String> names) {
        return "--initial-cluster="
                + names.stream().map(each -> each + "=" + peerUrl(each)).collect(Collectors.joining(","));
    }

    /** Runs the collector of the etcd check, as an observation does. */
    EtcdCheck.Facts observe(String name) {
        var output = run(
                        name,
                        new Command(
                                "observe",
                                HostObserver.script(Stream.of(EtcdCheck.ETCD.invocation())),
                                Map.of(),
                                LIMIT))
                .stdout();
        if (output.contains("=incomplete")) {
            throw new AssertionError(output);
        }
        return EtcdCheck.ETCD.of(HostFactsParser.parse(name, output, 0, Long.MAX_VALUE));
    }

    DefragmentJobs jobs() {
        return new DefragmentJobs(controlPlanes(), host -> session(HostAddresses.of(host)), "");
    }

    void start(String name, List<String> initialCluster, String state) {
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
                                initialCluster(initialCluster),
                                "--initial-cluster-state=" + state,
                                "--snapshot-count=" + snapshotCount,
                                // Keeps the leader on a busy machine.
                                "--election-timeout=3000",
                                "--quota-backend-bytes=" + QUOTA)));
    }

    String peerUrl(String name) {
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
                // These hosts have no API server.
                .replace("https://127.0.0.1:6443", "http://127.0.0.1:" + clientPorts.get(host) + "/none")
                .replace("/var/lib/etcd", data(host).toString())
                .replaceAll("/(?:var/lib|var/log|run)/(kubeone|pods)", folder.resolve(host) + "/$1")
                .replace("/etc/kubernetes", folder.resolve(host).toString());
        var container = command.name().equals("etcd-member-data")
                ? "ETCD=" + binary + "\nWORK=${WORK:+" + folder.resolve(host) + "/work}\n" + CTR
                : "";
        var ended = Program.run(command.environment(), "bash", "-c", container + script);
        return ended.code() == 0
                ? new CommandResult(0, ended.output(), "")
                : new CommandResult(ended.code(), "", ended.output());
    }

    @Override
    public HostSession session(HostAddress address) {
        return (HostSession) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {HostSession.class}, (proxy, method, arguments) -> {
                    if (arguments[0] instanceof Job job) {
                        requests.add(address.name() + " " + job.name());
                        var result = run(
                                address.name(),
                                new Command(job.name(), job.script(), job.environment(), job.timeout()));
                        return new JobResult(
                                result.exitCode(), result.stderr().lines().toList(), Duration.ZERO, false);
                    }
                    if (!method.getName().equals("run")) {
                        throw new UnsupportedOperationException(method.getName());
                    }
                    return run(address.name(), (Command) arguments[0]);
                });
    }

    @Override
    public void close() {
        running.values().forEach(Program::kill);
    }
}
