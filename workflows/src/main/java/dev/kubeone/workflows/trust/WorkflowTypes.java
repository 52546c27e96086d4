package dev.kubeone.workflows.trust;

import dev.kubeone.model.access.ClientCertificateRequest;
import dev.kubeone.model.access.PkiArchiveRequest;
import dev.kubeone.model.backup.BackupRequest;
import dev.kubeone.model.backup.ScheduledBackup;
import dev.kubeone.model.etcd.DefragmentRequest;
import dev.kubeone.model.etcd.DisarmRequest;
import dev.kubeone.model.etcd.EtcdStatusRequest;
import dev.kubeone.model.fleet.FleetRequest;
import dev.kubeone.model.health.HealthRequest;
import dev.kubeone.model.imports.ImportRequest;
import dev.kubeone.model.messages.HostKeysRequest;
import dev.kubeone.model.messages.KubeconfigRequest;
import dev.kubeone.model.messages.MachinesRequest;
import dev.kubeone.model.messages.RehearsalRequest;
import dev.kubeone.model.messages.RunNotice;
import dev.kubeone.model.messages.RunRequest;
import dev.kubeone.model.messages.ScheduledRequest;
import dev.kubeone.model.pki.CertificatesRequest;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.model.support.SupportRequest;
import dev.kubeone.model.tracking.LookupRequest;
import dev.kubeone.workflows.contract.EtcdDefragmentAllWorkflow;
import dev.kubeone.workflows.contract.FleetWorkflow;
import dev.kubeone.workflows.contract.Names;
import dev.kubeone.workflows.contract.NoticeWorkflow;
import dev.kubeone.workflows.contract.QueryContracts;
import dev.kubeone.workflows.contract.RunContracts;
import dev.kubeone.workflows.contract.ScheduledBackupWorkflow;
import dev.kubeone.workflows.contract.ScheduledReconcileWorkflow;
import dev.kubeone.workflows.trust.WorkflowDescriptor.Lock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Declares every workflow type. A worker registers only these, and accepts no other. */
public final class WorkflowTypes {
    private static final List<WorkflowDescriptor<?>> DECLARED = new ArrayList<>();

    public static final WorkflowDescriptor<Void> WORKER_KEY =
            declare(QueryContracts.WorkerKeyWorkflow.class, Void.class, "worker-key", Role.VIEW, Duration.ofMinutes(2));

    /** It returns what the histories of runs show too. */
    public static final WorkflowDescriptor<LookupRequest> LOOKUP = declare(
            QueryContracts.LookupWorkflow.class, LookupRequest.class, "lookup", Role.VIEW, Duration.ofMinutes(2));

    /** A worker checks 50 hosts at a time, and waits ten seconds for one that is unreachable. */
    public static final WorkflowDescriptor<HealthRequest> HEALTH = declare(
            QueryContracts.HealthWorkflow.class,
            HealthRequest.class,
            "health",
            always(Role.VIEW),
            request -> Duration.ofMinutes(2)
                    .plusMillis(250L * request.manifest().hosts().size()),
            always(Lock.NONE));

    public static final WorkflowDescriptor<RehearsalRequest> REHEARSE = declare(
            QueryContracts.RehearseWorkflow.class,
            RehearsalRequest.class,
            "rehearsal",
            Role.VIEW,
            Duration.ofMinutes(10));

    public static final WorkflowDescriptor<CertificatesRequest> CERTIFICATES = declare(
            QueryContracts.CertificatesWorkflow.class,
            CertificatesRequest.class,
            "certificates",
            Role.VIEW,
            Duration.ofMinutes(5));

    public static final WorkflowDescriptor<HostKeysRequest> HOST_KEYS = declare(
            QueryContracts.HostKeysWorkflow.class,
            HostKeysRequest.class,
            "host-keys",
            request -> request.confirmed().isEmpty() ? Role.VIEW : Role.OPERATE,
            always(Duration.ofMinutes(2)),
            always(Lock.NONE));

    public static final WorkflowDescriptor<MachinesRequest> MACHINES = declare(
            QueryContracts.MachinesWorkflow.class,
            MachinesRequest.class,
            "machines",
            request -> request.change() == MachinesRequest.Change.NONE ? Role.VIEW : Role.OPERATE,
            always(Duration.ofMinutes(2)),
            request -> request.change() == MachinesRequest.Change.NONE ? Lock.NONE : Lock.MACHINES);

    public static final WorkflowDescriptor<KubeconfigRequest> KUBECONFIG = declare(
            QueryContracts.KubeconfigWorkflow.class,
            KubeconfigRequest.class,
            "kubeconfig",
            Role.ADMIN,
            Duration.ofMinutes(2));

    public static final WorkflowDescriptor<ClientCertificateRequest> CLIENT_CERTIFICATE = declare(
            QueryContracts.ClientCertificateWorkflow.class,
            ClientCertificateRequest.class,
            "client-certificate",
            Role.ADMIN,
            Duration.ofMinutes(2));

    public static final WorkflowDescriptor<PkiArchiveRequest> PKI_ARCHIVE = declare(
            QueryContracts.PkiArchiveWorkflow.class,
            PkiArchiveRequest.class,
            "pki-archive",
            Role.ADMIN,
            Duration.ofMinutes(2));

    /** Redaction cannot recognize every secret in a journal. */
    public static final WorkflowDescriptor<SupportRequest> SUPPORT = declare(
            QueryContracts.SupportWorkflow.class, SupportRequest.class, "support", Role.ADMIN, Duration.ofMinutes(4));

    public static final WorkflowDescriptor<ImportRequest> IMPORT = declare(
            QueryContracts.ImportWorkflow.class, ImportRequest.class, "import", Role.ADMIN, Duration.ofMinutes(5));

    public static final WorkflowDescriptor<EtcdStatusRequest> ETCD_STATUS = declare(
            QueryContracts.EtcdStatusWorkflow.class,
            EtcdStatusRequest.class,
            "etcd-status",
            Role.VIEW,
            Duration.ofMinutes(2));

    public static final WorkflowDescriptor<DisarmRequest> ETCD_DISARM = declare(
            QueryContracts.EtcdDisarmWorkflow.class,
            DisarmRequest.class,
            "etcd-disarm",
            request -> request.force() ? Role.ADMIN : Role.OPERATE,
            always(Duration.ofMinutes(3)),
            always(Lock.NONE));

    public static final WorkflowDescriptor<DefragmentRequest> ETCD_DEFRAGMENT = declare(
            QueryContracts.EtcdDefragmentWorkflow.class,
            DefragmentRequest.class,
            "etcd-defragment",
            WorkflowTypes::toDefragment,
            always(Duration.ofMinutes(30)),
            always(Lock.DEFRAGMENTATION));

    public static final WorkflowDescriptor<DefragmentRequest> ETCD_DEFRAGMENT_ALL = declare(
            EtcdDefragmentAllWorkflow.class,
            DefragmentRequest.class,
            "etcd-defragment",
            WorkflowTypes::toDefragment,
            request -> Duration.ofMinutes(
                    30L * request.manifest().controlPlane().hosts().size()),
            always(Lock.DEFRAGMENTATION));

    public static final WorkflowDescriptor<BackupRequest> BACKUP = declare(
            QueryContracts.BackupWorkflow.class,
            BackupRequest.class,
            "backup",
            WorkflowTypes::forBackups,
            request -> request.action().transfer() || request.manifest() != null
                    ? Duration.ofHours(6)
                    : Duration.ofMinutes(2),
            always(Lock.NONE));

    /** Retention deletes backups. A firing that no worker takes must end, or all later ones would be skipped. */
    public static final WorkflowDescriptor<ScheduledBackup> SCHEDULED_BACKUP = declare(
            ScheduledBackupWorkflow.class,
            ScheduledBackup.class,
            "backup-schedule",
            always(Role.ADMIN),
            always(Duration.ofHours(6)),
            always(Lock.SCHEDULE));

    public static final WorkflowDescriptor<ScheduledRequest> SCHEDULED_RECONCILE = declare(
            ScheduledReconcileWorkflow.class,
            ScheduledRequest.class,
            "schedule",
            request -> request.run().options().fix().isEmpty() && !request.patches() ? Role.OPERATE : Role.APPROVE,
            always(Duration.ZERO),
            always(Lock.SCHEDULE));

    /** Runs start it as a child, which inherits their signature. */
    public static final WorkflowDescriptor<RunNotice> NOTICE =
            declare(NoticeWorkflow.class, RunNotice.class, "notice", Role.OPERATE, Duration.ZERO);

    /** Its runs inherit the signature, and need no approval of their own. */
    public static final WorkflowDescriptor<FleetRequest> FLEET = declare(
            FleetWorkflow.class,
            FleetRequest.class,
            Names.ROLLOUT_PLAN,
            request -> request.planOnly() ? Role.VIEW : Role.APPROVE,
            always(Duration.ZERO),
            request -> request.planOnly() ? Lock.NONE : Lock.FLEET);

    private WorkflowTypes() {}

    /** A run has no timeout, because it can wait for a decision or a maintenance window. */
    public static WorkflowDescriptor<RunRequest> of(RunKind kind) {
        return new WorkflowDescriptor<>(
                RunContracts.of(kind),
                RunRequest.class,
                "plan",
                request -> toRun(kind, request),
                always(Duration.ZERO),
                request -> request.planOnly() ? Lock.NONE : Lock.CLUSTER);
    }

    public static List<WorkflowDescriptor<?>> all() {
        return Stream.<WorkflowDescriptor<?>>concat(
                        Stream.of(RunKind.values()).map(WorkflowTypes::of), DECLARED.stream())
                .toList();
    }

    static Optional<WorkflowDescriptor<?>> named(String type) {
        return Names.runKind(type)
                .<WorkflowDescriptor<?>>map(WorkflowTypes::of)
                .or(() -> DECLARED.stream()
                        .filter(each -> each.type().equals(type))
                        .findFirst());
    }

    private static Role toRun(RunKind kind, RunRequest request) {
        if (request.planOnly()) {
            return Role.VIEW;
        }
        if (kind.needsAdmin()) {
            return Role.ADMIN;
        }
        return request.autoApprove() ? Role.APPROVE : Role.OPERATE;
    }

    private static Role toDefragment(DefragmentRequest request) {
        return request.force() ? Role.ADMIN : Role.OPERATE;
    }

    private static Role forBackups(BackupRequest request) {
        return switch (request.action()) {
            case LIST, LIST_ON_HOSTS -> Role.VIEW;
            case CREATE, VERIFY -> Role.OPERATE;
            case SET_RECIPIENTS, DELETE, DOWNLOAD, IMPORT, SNAPSHOT, IMPORT_SNAPSHOT, IMPORT_FROM_HOST -> Role.ADMIN;
        };
    }

    private static <I> WorkflowDescriptor<I> declare(
            Class<?> contract,
            Class<I> input,
            String prefix,
            Function<I, Role> role,
            Function<I, Duration> timeout,
            Function<I, Lock> lock) {
        var descriptor = new WorkflowDescriptor<>(contract, input, prefix, role, timeout, lock);
        DECLARED.add(descriptor);
        return descriptor;
    }

    private static <I, V> Function<I, V> always(V value) {
        return any -> value;
    }

    /** For a workflow that locks nothing, and whose role and timeout do not depend on its input. */
    private static <I> WorkflowDescriptor<I> declare(
            Class<?> contract, Class<I> input, String prefix, Role role, Duration timeout) {
        return declare(contract, input, prefix, always(role), always(timeout), always(Lock.NONE));
    }
}
