package dev.kubeone.steps.restore;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kubeone.hosts.Command;
import dev.kubeone.hosts.CommandResult;
import dev.kubeone.hosts.HostSession;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.snapshots.SnapshotObjects;
import dev.kubeone.steps.step.ScriptReport;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** What one control plane reports before a restore. The values can contain keys, and are only kept in memory. */
final class HostValues {
    static final String WHAT = "read the state that the restore replaces";

    private final Map<String, String> values;

    private HostValues(String output) {
        values = output.lines()
                .map(line -> line.split("=", 2))
                .filter(pair -> pair.length == 2)
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
    }

    static HostValues keys(HostSession session) {
        return read(session, "current-keys", Map.of());
    }

    static HostValues objects(HostSession session, long since) {
        return read(
                session,
                "current-state",
                Map.of("REVISION", Long.toString(since), "RESOURCES", String.join(" ", SnapshotObjects.GRANTS)));
    }

    private static HostValues read(HostSession session, String name, Map<String, String> inputs) {
        var script = Script.file("restore/" + name + ".sh")
                .with("etcd/etcd.sh", "access/api-server-files.sh", "backup/identity.sh");
        var result = session.run(new Command("restore-" + name, script.text(), inputs, Duration.ofSeconds(60)));
        if (!result.succeeded()) {
            var withoutKeys = new CommandResult(result.exitCode(), "", result.stderr());
            throw new OperatorException(
                    ScriptReport.failure(WHAT, session.address().name(), withoutKeys));
        }
        return new HostValues(result.stdout());
    }

    Optional<String> value(String name) {
        return Optional.ofNullable(values.get(name));
    }

    Optional<String> file(String name) {
        return value(name).map(content -> new String(Base64.getDecoder().decode(content), UTF_8));
    }

    Map<String, EncryptionFile> retired() {
        return values.keySet().stream()
                .filter(name -> name.startsWith("encryption-until-"))
                .collect(Collectors.toMap(
                        name -> name, name -> EncryptionFile.of(file(name).orElseThrow())));
    }
}
