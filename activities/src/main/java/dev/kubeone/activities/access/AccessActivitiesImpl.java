package dev.kubeone.activities.access;

import dev.kubeone.hosts.Hosts;
import dev.kubeone.model.access.ClientCertificateAnswer;
import dev.kubeone.model.access.ClientCertificateRequest;
import dev.kubeone.model.access.PkiArchiveAnswer;
import dev.kubeone.model.access.PkiArchiveRequest;
import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.health.ClusterHealth;
import dev.kubeone.model.health.HealthRequest;
import dev.kubeone.model.imports.ImportAnswer;
import dev.kubeone.model.imports.ImportRequest;
import dev.kubeone.model.pki.CertificateList;
import dev.kubeone.model.pki.CertificatesRequest;
import dev.kubeone.sealing.Sealer;
import dev.kubeone.steps.access.HostCertificates;
import dev.kubeone.steps.access.PkiFiles;
import dev.kubeone.steps.health.HealthObserver;
import dev.kubeone.steps.imports.ClusterImport;
import dev.kubeone.steps.kubernetes.ClusterApis;
import dev.kubeone.steps.snapshots.BackupStore;
import dev.kubeone.workflows.contract.AccessActivities;
import dev.kubeone.workflows.contract.FailureCodec;
import java.time.Clock;
import java.time.Duration;
import java.util.function.Supplier;

/** Implements {@link AccessActivities}. */
public final class AccessActivitiesImpl implements AccessActivities {
    private static final Duration BACKUPS_WITHIN = Duration.ofSeconds(10);

    private final PkiFiles pki;
    private final ClusterImport imports;
    private final HostCertificates certificates;
    private final HealthObserver health;
    private final BackupStore backups;
    private final Clock clock;

    public AccessActivitiesImpl(Hosts hosts, ClusterApis apis, BackupStore backups, Clock clock) {
        this.backups = backups;
        this.pki = new PkiFiles(hosts);
        this.imports = new ClusterImport(hosts);
        this.certificates = new HostCertificates(hosts);
        this.health = new HealthObserver(hosts, apis, clock);
        this.clock = clock;
    }

    @Override
    public PkiArchiveAnswer readPkiArchive(PkiArchiveRequest request) {
        var manifest = request.manifest();
        var archive = withoutRetry(() -> pki.archive(manifest.controlPlane().hosts()));
        return new PkiArchiveAnswer(Sealer.seal(request.publicKeyset(), archive, manifest.name()));
    }

    @Override
    public ImportAnswer importCluster(ImportRequest request) {
        var imported = withoutRetry(() -> imports.read(request));
        return new ImportAnswer(Sealer.seal(
                request.publicKeyset(), imported.json(), request.manifest().name()));
    }

    @Override
    public ClientCertificateAnswer signClientCertificate(ClientCertificateRequest request) {
        return withoutRetry(
                () -> new ClusterCa(pki.ca(request.manifest().controlPlane().hosts())).sign(request, clock.instant()));
    }

    @Override
    public CertificateList listCertificates(CertificatesRequest request) {
        try {
            return certificates.list(request.manifest());
        } catch (InterruptedException e) {
            throw stopping("list the certificates", e);
        }
    }

    @Override
    public ClusterHealth observeHealth(HealthRequest request) {
        try (var check = new BackupCheck(backups, request.manifest().name())) {
            return health.observe(request.manifest()).withBackups(check.result(BACKUPS_WITHIN));
        } catch (InterruptedException e) {
            throw stopping("check the cluster", e);
        }
    }

    private static RuntimeException stopping(String what, InterruptedException e) {
        Thread.currentThread().interrupt();
        return FailureCodec.encode(new Failure(FailureKind.RUNTIME, what, "", "the worker is stopping", "retry"), e);
    }

    /** Every control plane has been tried, and an operator is waiting for the result. */
    private static <R> R withoutRetry(Supplier<R> work) {
        try {
            return work.get();
        } catch (OperatorException e) {
            throw FailureCodec.encodeFinal(e.failure());
        }
    }
}
