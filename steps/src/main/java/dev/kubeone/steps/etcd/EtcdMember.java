package dev.kubeone.steps.etcd;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import dev.kubeone.hosts.Command;
import dev.kubeone.hosts.CommandResult;
import dev.kubeone.hosts.HostException;
import dev.kubeone.hosts.HostSession;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.json.Json;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.step.ScriptReport;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.Collectors;

/** Snapshot operations on the etcd member of one host. */
public record EtcdMember(HostSession session) {
    private static final Duration TAKE = Duration.ofMinutes(10);
    private static final Duration READ = Duration.ofMinutes(30);
    private static final Duration SHORT = Duration.ofSeconds(20);

    /** A snapshot file on the host, as reported by etcdutl on that host. */
    public record Taken(long bytes, String sha256, String hash, long revision, long keys) {}

    /**
     * Takes a snapshot into a file on the host that only root may read. The member needs no quorum.
     *
     * @throws OperatorException if the member is not healthy, or etcdutl does not accept the file
     */
    public Taken take(String name) {
        var inputs = Map.of("NAME", name, "WITHOUT_QUORUM", "true");
        var script = Script.file("etcd/take-snapshot.sh")
                .with("etcd/etcd.sh", "packages/pull.sh", "etcd/snapshot-tool.sh")
                .text();
        var values = lines(run(new Command("etcd-snapshot", script, inputs, TAKE)));
        var status = parse(values.getOrDefault("status", ""));
        return new Taken(
                Long.parseLong(values.getOrDefault("bytes", "0")),
                values.getOrDefault("sha256", ""),
                Long.toHexString(status.path("hash").asLong()),
                status.path("revision").asLong(),
                status.path("totalKey").asLong());
    }

    /** Streams the snapshot file to the sink. */
    public void read(String name, OutputStream sink) throws IOException {
        try {
            var result = session.stream(command("read-snapshot", "etcd/read-snapshot.sh", name, READ), sink);
            required(result);
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    public void remove(String name) {
        run(command("remove-snapshot", "etcd/remove-snapshot.sh", name, SHORT));
    }

    private CommandResult run(Command command) {
        return required(session.run(command));
    }

    private CommandResult required(CommandResult result) {
        if (result.succeeded()) {
            return result;
        }
        if (result.stderr().contains("kubeone: failed ")) {
            var failure = ScriptReport.failure(
                    "take a snapshot of etcd", session.address().name(), result);
            throw FailureKind.ETCD.error(failure.what(), session.address().name(), failure.why(), failure.next());
        }
        var lines = result.stderr().strip().lines().toList();
        throw FailureKind.ETCD.error(
                "take a snapshot of etcd",
                session.address().name(),
                lines.isEmpty() ? "exit code " + result.exitCode() : lines.get(lines.size() - 1),
                "check the etcd log under /var/log/pods, /var/lib/etcd, and free disk space on the host");
    }

    private static Command command(String name, String script, String snapshot, Duration limit) {
        return new Command(name, Script.file(script).with("etcd/etcd.sh").text(), Map.of("NAME", snapshot), limit);
    }

    private static Map<String, String> lines(CommandResult result) {
        return Arrays.stream(result.stdout().split("\n"))
                .filter(line -> line.contains("="))
                .map(line -> line.split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1], (one, other) -> other));
    }

    private JsonNode parse(String json) {
        try {
            return Json.MAPPER.readTree(json);
        } catch (JsonProcessingException e) {
            throw FailureKind.ETCD.error(
                    "verify the snapshot of etcd",
                    session.address().name(),
                    "the etcdutl output is not JSON",
                    "check the etcd image on the host");
        }
    }

    /** Whether trying another host may help. */
    public static boolean hostsFault(RuntimeException e) {
        return e instanceof HostException
                || (e instanceof OperatorException operator
                        && operator.failure().kind() == FailureKind.ETCD);
    }
}
