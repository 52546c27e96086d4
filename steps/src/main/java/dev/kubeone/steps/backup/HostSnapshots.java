package dev.kubeone.steps.backup;

import dev.kubeone.hosts.Command;
import dev.kubeone.hosts.CommandResult;
import dev.kubeone.hosts.HostSession;
import dev.kubeone.model.backup.Backup;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.step.ScriptReport;
import java.io.OutputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** The snapshots that a control plane takes by itself, and keeps on its own disk. */
public record HostSnapshots(HostConfig host, HostSession session) {

    private static final Pattern FILE = Pattern.compile("(?m)^(\\d{8}T\\d{6}Z)\\.db (\\d{1,18})$");

    /** Their versions and revisions are unknown until they are read. */
    public List<Backup> list(String cluster) {
        var result = session.run(command("list-host-snapshots", Map.of(), Duration.ofSeconds(20)));
        return FILE.matcher(required("list the snapshots", result).stdout())
                .results()
                .map(file -> Backup.ofSnapshot(
                                cluster, Backup.nameOnHost(host.displayName(), file.group(1)), Backup.OF_HOST)
                        .member(host.displayName())
                        .takenAtMs(BackupTaker.TIME
                                .parse(file.group(1), Instant::from)
                                .toEpochMilli())
                        .bytes(Long.parseLong(file.group(2)))
                        .build())
                .toList();
    }

    /** @param snapshot one of the {@link #list} */
    public void read(Backup snapshot, OutputStream sink) {
        var time = BackupTaker.TIME.format(Instant.ofEpochMilli(snapshot.takenAtMs()));
        required(
                "read the snapshot",
                session.stream(command("read-host-snapshot", Map.of("TIME", time), Duration.ofMinutes(30)), sink));
    }

    private CommandResult required(String what, CommandResult result) {
        if (!result.succeeded()) {
            throw new OperatorException(ScriptReport.failure(what, host.displayName(), result));
        }
        return result;
    }

    private static Command command(String name, Map<String, String> inputs, Duration limit) {
        return new Command(name, Script.file("backup/" + name + ".sh").text(), inputs, limit);
    }
}
