package dev.kubeone.steps.backup;

import dev.kubeone.hosts.Command;
import dev.kubeone.hosts.CommandResult;
import dev.kubeone.hosts.HostException;
import dev.kubeone.hosts.HostSession;
import dev.kubeone.model.backup.Backup;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.steps.hosts.HostFailures;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.snapshots.BackupStore;
import dev.kubeone.steps.step.ScriptReport;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Restores a backup into a scratch etcd on a control plane, and compares the result with the backup's record and with
 * the cluster. The cluster's own etcd is only read.
 */
public record BackupVerifier(Function<HostConfig, HostSession> sessions, BackupStore store) {
    private static final String WHAT = "verify the backup";
    private static final Duration SHORT = Duration.ofMinutes(2);
    private static final Duration LONG = Duration.ofMinutes(25);

    /**
     * Verifies the backup on the last control plane that can do it, and records the result.
     *
     * @return what was found
     * @throws OperatorException of kind REFUSED_BY_GUARD if the backup is damaged, or another if it could not be checked
     */
    public String verify(Backup backup, List<HostConfig> controlPlanes) {
        try {
            var found = onAnyHost(backup, controlPlanes);
            store.verified(backup, Instant.now().toEpochMilli());
            return found;
        } catch (OperatorException e) {
            if (e.failure().kind() == FailureKind.REFUSED_BY_GUARD) {
                store.verified(backup, 0);
            }
            throw e;
        }
    }

    private String onAnyHost(Backup backup, List<HostConfig> controlPlanes) {
        var failures = new ArrayList<OperatorException>();
        for (var n = controlPlanes.size() - 1; n >= 0; n--) {
            var host = controlPlanes.get(n);
            try {
                return compared(backup, host.displayName(), restored(backup, host));
            } catch (HostException e) {
                failures.add(new OperatorException(HostFailures.of(WHAT, e), e));
            } catch (OperatorException e) {
                if (e.failure().kind() != FailureKind.COMMAND_FAILED) {
                    throw e;
                }
                failures.add(e);
            }
        }
        throw failures.get(0);
    }

    private Map<String, String> restored(Backup backup, HostConfig host) {
        var session = sessions.apply(host);
        var inputs = Map.of(
                "NAME", "kubeone-verify-" + UUID.randomUUID(),
                "BYTES", Long.toString(backup.bytes()),
                "SHA256", backup.sha256(),
                "REVISION", Long.toString(backup.revision()));
        required(host, session.run(command("prepare-scratch", inputs, SHORT)));
        try {
            required(
                    host,
                    session.upload(command("receive-in-scratch", inputs, LONG), sink -> store.snapshot(backup, sink)));
            return required(host, session.run(command("verify-in-scratch", inputs, LONG)))
                    .lines()
                    .map(line -> line.split("=", 2))
                    .filter(pair -> pair.length == 2 && !pair[1].isEmpty())
                    .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1], (one, other) -> other));
        } catch (RuntimeException failed) {
            try {
                required(host, session.run(command("remove-scratch", inputs, SHORT)));
            } catch (HostException | OperatorException alsoFailed) {
                // A later verification on the host removes it.
                failed.addSuppressed(alsoFailed);
            }
            throw failed;
        }
    }

    /** @param found the output of {@code verify-in-scratch.sh} */
    static String compared(Backup backup, String host, Map<String, String> found) {
        if (found.containsKey("rejected")) {
            throw damaged(backup, "etcdutl rejects its snapshot (" + found.get("rejected") + ")");
        }
        if (!found.containsKey("revision")) {
            throw FailureKind.COMMAND_FAILED.error(WHAT, host, "could not read the scratch etcd's revision", "retry");
        }
        var revision = Long.parseLong(found.get("revision"));
        // Expired leases and compacted deletions may raise the revision.
        if (revision < backup.revision()) {
            throw damaged(backup, "it restores to revision " + revision + " instead of " + backup.revision());
        }
        if (!found.containsKey("namespaces")) {
            throw damaged(backup, "it contains no Kubernetes namespaces");
        }
        var keys = found.getOrDefault("keys", "0");
        var live = backup.caHash().equals(found.get("caHash")) ? found.get("liveKeys") : null;
        if (live != null && !live.equals(keys)) {
            throw damaged(
                    backup, "it has " + keys + " keys at revision " + backup.revision() + ", and the cluster " + live);
        }
        return "a scratch etcd on " + host + " serves " + keys + " keys at revision " + backup.revision()
                + (live == null
                        ? "; the cluster does not provide that revision for comparison"
                        : ", as the cluster does");
    }

    private static OperatorException damaged(Backup backup, String why) {
        return FailureKind.REFUSED_BY_GUARD.error(
                WHAT + " " + backup.name(),
                backup.cluster(),
                why,
                "check etcd, then take a new backup: kubeone-client backup create --verify");
    }

    private static String required(HostConfig host, CommandResult result) {
        if (!result.succeeded()) {
            throw new OperatorException(ScriptReport.failure(WHAT, host.displayName(), result));
        }
        return result.stdout();
    }

    private static Command command(String name, Map<String, String> inputs, Duration limit) {
        var script = Script.file("backup/" + name + ".sh")
                .with("backup/scratch.sh", "etcd/etcd.sh", "packages/pull.sh", "etcd/snapshot-tool.sh");
        return new Command(name, script.text(), inputs, limit);
    }
}
