package dev.kubeone.client.dialogue;

import dev.kubeone.client.backup.ArchiveFile;
import dev.kubeone.client.backup.BackupDownload;
import dev.kubeone.client.backup.BackupImport;
import dev.kubeone.client.backup.BackupKeyFile;
import dev.kubeone.client.run.BackupRequests;
import dev.kubeone.client.run.WorkerKeys;
import dev.kubeone.client.server.Server;
import dev.kubeone.client.terminal.Question;
import dev.kubeone.client.text.BackupText;
import dev.kubeone.model.backup.Backup;
import dev.kubeone.model.backup.BackupAnswer;
import dev.kubeone.model.backup.BackupRequest;
import dev.kubeone.model.backup.BackupRequest.Action;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.FileBundle;
import dev.kubeone.workflows.backup.BackupArchive;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Creates, lists, verifies, transfers and deletes backups. Each method returns the exit code. */
public final class BackupDialogue {

    private static final String LATEST = "latest";

    private final Screen screen;
    private final Server server;
    private final BackupRequests requests;

    public BackupDialogue(Screen screen, Server server) {
        this.screen = screen;
        this.server = server;
        this.requests = new BackupRequests(server);
    }

    /**
     * Ensures that an operator's key can decrypt the cluster's next backups.
     *
     * @param given public keys that replace the current ones; if empty and there are none, {@code key} is used
     */
    public void ensureRecipients(KubeOneCluster manifest, List<String> given, BackupKeyFile key) {
        var cluster = manifest.name();
        var named = manifest.backupRecipients();
        if (!given.isEmpty() && !named.isEmpty()) {
            throw new OperatorException(
                    FailureKind.USAGE,
                    "set the recipients of backups",
                    cluster,
                    "the manifest names them in backupRecipients",
                    "change that field instead of passing --recipient, then run kubeone-client apply");
        }
        // Fails quickly if there is no worker, whereas a request with a manifest may take hours.
        WorkerKeys.ask(server);
        var current = requests.send(BackupRequest.of(Action.LIST, manifest, "", List.of()))
                .recipients();
        if (current.isEmpty() && !named.isEmpty()) {
            setRecipients(manifest, named);
            return;
        }
        if (given.isEmpty() && key.named() && !current.isEmpty()) {
            if (key.recipients().stream().noneMatch(current::contains)) {
                throw new OperatorException(
                        FailureKind.CREDENTIALS,
                        "check the backup key",
                        cluster,
                        key.path() + " cannot decrypt this cluster's backups",
                        "use the cluster's key, or replace it: --recipient "
                                + key.keys().get(0).recipient());
            }
        } else if (given.isEmpty() && current.isEmpty()) {
            key.generateIfMissing();
            setRecipients(manifest, key.recipients());
            notice(key.reminder());
        } else if (!given.isEmpty() && !given.equals(current)) {
            setRecipients(manifest, given);
            notice("New backups are encrypted for " + String.join(", ", given) + ".");
        }
    }

    private void setRecipients(KubeOneCluster manifest, List<String> recipients) {
        requests.send(BackupRequest.of(Action.SET_RECIPIENTS, manifest, "", recipients));
    }

    /** @param files null if the cluster was given by its name */
    public int create(KubeOneCluster manifest, @Nullable FileBundle files, boolean verify) {
        screen.say("Backing up " + manifest.name() + "…");
        var created =
                requests.send(new BackupRequest(Action.CREATE, manifest.name(), "", manifest, List.of(), "", files));
        var backup = created.backup();
        screen.say("Created backup " + backup.name() + " (revision " + backup.revision() + ", "
                + BackupText.size(backup.bytes()) + "): " + created.detail());
        return verify ? verified(manifest, backup) : answer(created, "location", List.of());
    }

    /** @param manifest null to ask the hosts that the worker knows */
    public int list(String cluster, @Nullable KubeOneCluster manifest) {
        var found = requests.list(cluster);
        var onHosts =
                requests.send(new BackupRequest(Action.LIST_ON_HOSTS, cluster, "", manifest, List.of(), "", null));
        onHosts.detail().lines().forEach(problem -> notice("warning: " + problem));
        var stored = found.backups().stream().map(Backup::name).toList();
        var all = Stream.concat(
                        found.backups().stream(),
                        onHosts.backups().stream().filter(each -> !stored.contains(each.name())))
                .sorted(Comparator.comparingLong(Backup::takenAtMs).reversed())
                .toList();
        var lines = new ArrayList<>(
                all.isEmpty()
                        ? List.of(cluster
                                + " has no backups in this worker's store. To take one: kubeone-client backup create")
                        : BackupText.table(all, screen.nowMs()));
        if (!found.recipients().isEmpty()) {
            lines.addAll(List.of("", "New backups are encrypted for " + String.join(", ", found.recipients()) + "."));
        }
        found.backups().stream()
                .filter(Backup::onlyForWorker)
                .forEach(backup -> notice("warning: only the worker's key can decrypt " + backup.name()));
        screen.answer(
                new TreeMap<>(Map.of(
                        "backups",
                        found.backups(),
                        "hostSnapshots",
                        onHosts.backups(),
                        "recipients",
                        found.recipients())),
                lines);
        return 0;
    }

    public int verify(KubeOneCluster manifest, String name) {
        return verified(manifest, find(manifest.name(), name));
    }

    private int verified(KubeOneCluster manifest, Backup backup) {
        screen.say("Verifying " + backup.name() + "…");
        var verified = requests.send(BackupRequest.of(Action.VERIFY, manifest, backup.name(), List.of()));
        return answer(verified, "verification", List.of("Verified " + backup.name() + ": " + verified.detail()));
    }

    /** @param file "" for a name in the working directory */
    public int download(String cluster, String name, String file) {
        var backup = name.equals(LATEST) ? latestArchive(cluster) : find(cluster, name);

        var named = file.isEmpty() ? cluster + "-" + backup.name() + BackupArchive.EXTENSION : file;
        var target = new BackupDownload.Target(screen.console(), named);
        new BackupDownload(requests).backup(backup, target);
        if (target.standardOutput()) {
            return 0;
        }
        var hint = "To check it with your key: kubeone-client backup inspect " + named;
        return answer(BackupAnswer.of(backup, named), "file", List.of("Saved " + named + ". " + hint));
    }

    public int snapshot(KubeOneCluster manifest, String file) {
        // Fails quickly if there is no worker, whereas a snapshot may take minutes.
        WorkerKeys.ask(server);
        var saved = new BackupDownload(requests).snapshot(manifest, new BackupDownload.Target(screen.console(), file));
        notice("Saved a snapshot with " + saved.detail() + ". It is not encrypted, and contains all Secrets.");
        return 0;
    }

    public int importFile(ArchiveFile archive) {
        var imported = new BackupImport(server, screen.console()).run(archive);
        var backup = imported.backup();
        return answer(
                imported,
                "location",
                List.of("Imported backup " + backup.name() + " of " + backup.cluster() + ": " + imported.detail()));
    }

    public int delete(String cluster, String name, boolean confirmed) {
        var backup = find(cluster, name);
        if (!confirmed && !screen.console().inputIsTerminal()) {
            throw new OperatorException(
                    FailureKind.USAGE,
                    "delete the backup",
                    cluster,
                    "standard input is not a terminal, so the deletion cannot be confirmed",
                    "add --auto-approve");
        }
        var question = "Delete backup " + backup.name() + " of " + cluster + "? Type yes: ";
        if (!confirmed && !Question.confirmed(screen.console(), question, "yes")) {
            screen.say("Nothing was deleted.");
            return FailureKind.CANCELLED.exitCode();
        }
        var deleted = requests.send(BackupRequest.of(Action.DELETE, cluster, backup.name(), List.of()));
        return answer(deleted, "location", List.of("Deleted backup " + backup.name() + " of " + cluster + "."));
    }

    /** The worker decides which backups latest may select. */
    private List<Backup> candidates(String cluster, String name) {
        return requests.send(BackupRequest.of(Action.LIST, cluster, name, List.of()))
                .backups();
    }

    private Backup latestArchive(String cluster) {
        return candidates(cluster, LATEST).stream()
                .filter(Backup::full)
                .findFirst()
                .orElseThrow(() -> new OperatorException(
                        FailureKind.USAGE,
                        "find the backup",
                        cluster,
                        "the cluster has no full backup, and a bare snapshot is downloaded only by its name",
                        "create one: kubeone-client backup create " + cluster));
    }

    private Backup find(String cluster, String name) {
        return candidates(cluster, name).stream()
                .filter(backup -> name.equals(LATEST) || backup.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new OperatorException(
                        FailureKind.USAGE,
                        "find the backup",
                        cluster,
                        name.equals(LATEST) ? "the cluster has no backups" : "there is no backup named " + name,
                        "list the backups: kubeone-client backup list " + cluster));
    }

    /** @param detail the field name of the answer's detail in JSON and YAML */
    private int answer(BackupAnswer answer, String detail, List<String> lines) {
        screen.answer(new TreeMap<>(Map.of("backup", answer.backup(), detail, answer.detail())), lines);
        return 0;
    }

    private void notice(String line) {
        screen.console().err().println(line);
    }
}
