package dev.kubeone.activities.backup;

import dev.kubeone.activities.record.KnownClusters;
import dev.kubeone.activities.run.Heartbeats;
import dev.kubeone.hosts.HostException;
import dev.kubeone.model.backup.Backup;
import dev.kubeone.model.backup.BackupAnswer;
import dev.kubeone.model.backup.BackupRequest;
import dev.kubeone.model.backup.LatestBackup;
import dev.kubeone.model.backup.ScheduledBackup;
import dev.kubeone.model.content.UserContent;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.FileBundle;
import dev.kubeone.sealing.WorkerKey;
import dev.kubeone.sealing.age.AgeKey;
import dev.kubeone.steps.backup.BackupRecipients;
import dev.kubeone.steps.backup.BackupSource;
import dev.kubeone.steps.backup.BackupTaker;
import dev.kubeone.steps.backup.BackupVerifier;
import dev.kubeone.steps.backup.MemberSnapshots;
import dev.kubeone.steps.hosts.HostFailures;
import dev.kubeone.steps.secrets.Secrets;
import dev.kubeone.steps.snapshots.BackupStore;
import dev.kubeone.steps.step.StepTime;
import dev.kubeone.workflows.backup.Mailbox;
import dev.kubeone.workflows.contract.BackupActivities;
import dev.kubeone.workflows.contract.FailureCodec;
import io.temporal.activity.Activity;
import io.temporal.api.common.v1.WorkflowExecution;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Implements {@link BackupActivities}. */
public final class BackupActivitiesImpl implements BackupActivities {

    private static final Logger LOG = LoggerFactory.getLogger(BackupActivitiesImpl.class);
    private static final int MOST_RECIPIENTS = 100;

    private final KnownClusters clusters;
    private final Recipients operators;
    private final EncryptedBackups store;
    private final WorkerKey key;
    private final Secrets secrets;

    public BackupActivitiesImpl(KnownClusters clusters, EncryptedBackups store, WorkerKey key, Secrets secrets) {
        this.secrets = secrets;
        this.clusters = clusters;
        this.operators = new Recipients(store, clusters);
        this.store = store;
        this.key = key;
    }

    @Override
    public BackupAnswer handleBackupRequest(BackupRequest request) {
        var what = request.action().what();
        return request.action().transfer()
                ? encoded(what, () -> handle(request))
                : withHeartbeats(what, () -> handle(request));
    }

    private BackupAnswer handle(BackupRequest request) {
        var cluster = request.cluster();
        requireValid(request);
        return switch (request.action()) {
            case LIST ->
                new BackupAnswer(
                        listed(cluster, request.name()),
                        request.manifest() == null ? operators.known(cluster) : operators.current(manifest(request)),
                        "",
                        "");
            case LIST_ON_HOSTS -> onHosts(request).list();
            case IMPORT_FROM_HOST ->
                located(store.list(cluster).stream()
                        .filter(backup -> backup.name().equals(request.name()))
                        .findFirst()
                        .orElseGet(() -> onHosts(request).copy(request.name(), imports(cluster))));
            case SET_RECIPIENTS -> {
                operators.set(manifest(request), recipients(request));
                yield new BackupAnswer(List.of(), request.recipients(), "", "");
            }
            case CREATE -> located(forOperators(take(manifest(request), request.files(), false)));
            case VERIFY -> verify(store.find(cluster, request.name()), manifest(request));
            case DELETE -> {
                var backup = store.find(cluster, request.name());
                store.delete(backup);
                yield located(backup);
            }
            case DOWNLOAD -> transfers().download(store.find(cluster, request.name()));
            case IMPORT ->
                located(transfers()
                        .receive(request, operators.known(cluster).isEmpty() ? recipients(request) : List.of(), key));
            case IMPORT_SNAPSHOT -> located(transfers().receiveSnapshot(request, imports(cluster), key));
            case SNAPSHOT ->
                clusters.on(
                        manifest(request),
                        request.action().what(),
                        hosts -> transfers()
                                .snapshot(
                                        new MemberSnapshots(hosts::session, LOG::info),
                                        manifest(request).controlPlane().hosts(),
                                        recipients(request)));
        };
    }

    @Override
    public Backup takeScheduledBackup(ScheduledBackup request) {
        return withHeartbeats("create a backup", () -> {
            var taken = take(request.manifest(), null, true);
            if (taken.onlyForWorker()) {
                // The firing ends here, and the store must not fill up.
                deleteExpired(request, taken);
            }
            return forOperators(taken);
        });
    }

    @Override
    public List<String> deleteExpiredBackups(ScheduledBackup request, Backup taken) {
        return withHeartbeats("delete expired backups", () -> deleteExpired(request, taken));
    }

    private List<String> deleteExpired(ScheduledBackup request, Backup taken) {
        var expired = request.expired(store.list(taken.cluster()), taken);
        expired.forEach(store::delete);
        return expired.stream().map(Backup::name).toList();
    }

    private static Backup forOperators(Backup backup) {
        BackupRecipients.missing(backup).ifPresent(failure -> {
            throw new OperatorException(failure);
        });
        return backup;
    }

    private SnapshotImport imports(String cluster) {
        return new SnapshotImport(store, operators.known(cluster));
    }

    private SnapshotsOnHosts onHosts(BackupRequest request) {
        var cluster = request.cluster();
        return new SnapshotsOnHosts(
                cluster,
                clusters.hostsOf(cluster),
                request.manifest() == null
                        ? clusters.controlPlanes(cluster)
                        : manifest(request).controlPlane().hosts());
    }

    private Backup take(KubeOneCluster manifest, @Nullable FileBundle files, boolean scheduled) {
        var source = BackupSource.of(content(manifest, files), secrets);
        var origin = Activity.getExecutionContext().getInfo().getWorkflowRunId();
        return clusters.on(
                manifest,
                "create a backup",
                hosts -> new BackupTaker(hosts::session, store, LOG::info)
                        .take(
                                new BackupTaker.Order(manifest.name(), origin, scheduled, false, List.of()),
                                source,
                                manifest.controlPlane().hosts()));
    }

    /** The keys and the data must be backed up even if the files are sealed for a previous key. The manifest then names what is missing. */
    private UserContent content(KubeOneCluster manifest, @Nullable FileBundle files) {
        if (files != null) {
            return secrets.opened(manifest, files);
        }
        try {
            return clusters.lastRun(manifest.name())
                    .map(last -> secrets.opened(last.manifest(), last.files()))
                    .orElseGet(() -> secrets.opened(manifest, FileBundle.EMPTY));
        } catch (OperatorException e) {
            LOG.warn("{}: backups lack the manifest's files until the next apply: {}", manifest.name(), e.getMessage());
            return new UserContent(manifest, FileBundle.EMPTY);
        }
    }

    private List<Backup> listed(String cluster, String name) {
        var all = store.list(cluster);
        return name.equals(BackupStore.LATEST)
                ? LatestBackup.candidates(all, clusters.record(cluster).orElse(null))
                : all;
    }

    private BackupAnswer verify(Backup backup, KubeOneCluster manifest) {
        var found = clusters.on(
                manifest,
                "verify the backup",
                hosts -> new BackupVerifier(hosts::session, store)
                        .verify(backup, manifest.controlPlane().hosts()));
        return BackupAnswer.of(forOperators(store.find(backup.cluster(), backup.name())), found);
    }

    private BackupAnswer located(Backup backup) {
        return BackupAnswer.of(backup, store.place(backup));
    }

    private Transfers transfers() {
        var context = Activity.getExecutionContext();
        var execution = WorkflowExecution.newBuilder()
                .setWorkflowId(context.getInfo().getWorkflowId())
                .setRunId(context.getInfo().getWorkflowRunId())
                .build();
        return new Transfers(
                store, new Mailbox(context.getWorkflowClient(), execution, "the client", StepTime.REAL::pause));
    }

    private static void requireValid(BackupRequest request) {
        if (request.recipients().size() > MOST_RECIPIENTS
                || !request.recipients().stream().allMatch(AgeKey::isRecipient)) {
            throw invalid(request, "the recipients must be at most " + MOST_RECIPIENTS + " age public keys");
        }
    }

    private static List<String> recipients(BackupRequest request) {
        if (request.recipients().isEmpty()) {
            throw invalid(request, "the request has no recipient");
        }
        return request.recipients();
    }

    private static KubeOneCluster manifest(BackupRequest request) {
        var manifest = request.manifest();
        if (manifest == null || !manifest.name().equals(request.cluster())) {
            throw invalid(request, "the request has no manifest of this cluster");
        }
        return manifest;
    }

    private static OperatorException invalid(BackupRequest request, String why) {
        return FailureKind.USAGE.error(
                request.action().what(), request.cluster(), why, "see kubeone-client backup --help");
    }

    @SuppressWarnings("try") // heartbeats are held, not used
    private static <R> R withHeartbeats(String what, Supplier<R> work) {
        try (var alive = Heartbeats.of(Activity.getExecutionContext(), () -> what)) {
            return encoded(what, work);
        }
    }

    private static <R> R encoded(String what, Supplier<R> work) {
        try {
            return work.get();
        } catch (OperatorException e) {
            throw FailureCodec.encode(e.failure(), e);
        } catch (HostException e) {
            throw FailureCodec.encode(HostFailures.of(what, e), e);
        }
    }
}
