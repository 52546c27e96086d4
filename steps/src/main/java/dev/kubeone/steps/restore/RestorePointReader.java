package dev.kubeone.steps.restore;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.kubeone.hosts.Command;
import dev.kubeone.hosts.HostException;
import dev.kubeone.hosts.Hosts;
import dev.kubeone.model.backup.Backup;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.reading.ManifestReader;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.etcd.data.MemberDataReader;
import dev.kubeone.steps.hosts.HostAddresses;
import dev.kubeone.steps.hosts.HostFailures;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.plan.Problem;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.snapshots.BackupStore;
import dev.kubeone.steps.step.ScriptReport;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Reads and checks the requested backup before a restore is planned. */
public final class RestorePointReader {

    private static final String WHAT = "read the state that the restore replaces";
    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final Script SCRIPT =
            Script.file("restore/current-state.sh").with("etcd/etcd.sh", "access/api-server-files.sh");

    /** Resources that change constantly and that no operator misses. */
    private static final Set<String> TRANSIENT = Set.of("events", "leases", "masterleases");

    private final Hosts hosts;
    private final BackupStore store;

    public RestorePointReader(Hosts hosts, BackupStore store) {
        this.hosts = hosts;
        this.store = store;
    }

    /** @throws OperatorException if the backup does not exist, cannot be decrypted or is damaged */
    public RestorePoint read(ClusterView view) {
        var options = view.options(RunKind.RestoreOptions.class);
        var backup = find(view.manifest().name(), options.backup());
        store.check(backup);
        var contents = store.contents(backup);
        var members = MemberDataReader.read(view, hosts);
        var state = RestorePoint.inPlace(view).stream()
                .min(Comparator.comparing(host -> !host.facts().cluster().apiHealthy()))
                .map(host -> currentState(host, backup))
                .orElse(Map.of());
        var encryption = state.getOrDefault("encryption", "");
        return new RestorePoint(
                backup,
                options.requestedAtMs(),
                manifest(contents.manifest()),
                members,
                !backup.full() && lacks(backup, state.getOrDefault("ca", "")),
                new RestorePoint.HostEncryption(
                        !encryption.isEmpty(),
                        state.containsKey("readsPlain"),
                        contents.file(backup.encryptionConfig())
                                .filter(file -> !sha256(file).equals(encryption))
                                .isPresent()),
                Optional.ofNullable(state.get("changes")).map(json -> changes(json, backup.revision())));
    }

    /** A restore that is started again must not pick the backup that its first attempt took. */
    private Backup find(String cluster, String name) {
        return name.equals(BackupStore.LATEST)
                ? store.list(cluster).stream()
                        .filter(backup -> !backup.origin().endsWith(RestorePoint.SAFETY_BACKUP))
                        .findFirst()
                        .orElseGet(() -> store.find(cluster, name))
                : store.find(cluster, name);
    }

    private static Optional<KubeOneCluster> manifest(String text) {
        if (text.isEmpty()) {
            return Optional.empty();
        }
        var read = ManifestReader.of(text.getBytes(UTF_8)).read();
        return read.problems().isEmpty() ? Optional.of(read.manifest()) : Optional.empty();
    }

    private boolean lacks(Backup backup, String text) {
        if (text.isEmpty()) {
            return false;
        }
        var search = new TextSearch(text);
        store.snapshot(backup, search);
        return !search.found();
    }

    private Map<String, String> currentState(HostView host, Backup backup) {
        var command = new Command(
                "restore-current-state",
                SCRIPT.text(),
                Map.of("REVISION", Long.toString(backup.revision())),
                Duration.ofSeconds(30));
        try {
            var result = hosts.session(HostAddresses.of(host.config())).run(command);
            if (!result.succeeded()) {
                throw new OperatorException(ScriptReport.failure(WHAT, host.name(), result));
            }
            return result.stdout()
                    .lines()
                    .map(line -> line.split("=", 2))
                    .filter(pair -> pair.length == 2)
                    .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
        } catch (HostException e) {
            throw new OperatorException(HostFailures.of(WHAT, e));
        }
    }

    static RestorePoint.Changes changes(String json, long revision) {
        try {
            var response = JSON.readTree(json);
            var created = new ArrayList<String>();
            var modified = 0;
            for (var entry : response.path("kvs")) {
                var key = new String(
                                Base64.getDecoder().decode(entry.path("key").asText()), UTF_8)
                        .replaceFirst("^/registry/", "")
                        .replaceFirst("^minions/", "nodes/");
                if (TRANSIENT.contains(key.replaceFirst("/.*", ""))) {
                    continue;
                }
                if (entry.path("create_revision").asLong() > revision) {
                    created.add(key);
                } else {
                    modified++;
                }
            }
            return new RestorePoint.Changes(
                    created, modified, response.path("more").asBoolean());
        } catch (JsonProcessingException e) {
            throw new OperatorException(FailureKind.ETCD, WHAT, "", "etcd's response is not JSON", Problem.RETRY);
        }
    }

    private static String sha256(byte[] content) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(content));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JVM has SHA-256", e);
        }
    }
}
