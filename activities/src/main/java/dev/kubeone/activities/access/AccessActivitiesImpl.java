package dev.kubeone.activities.access;

import dev.kubeone.activities.record.KnownClusters;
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
import dev.kubeone.steps.health.NewerPatch;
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

    private final KnownClusters clusters;
    private final ClusterImport imports;
    private final ClusterApis apis;
    private final BackupStore backups;
    private final Clock clock;

    public AccessActivitiesImpl(
            Hosts hosts, KnownClusters clusters, ClusterApis apis, BackupStore backups, Clock clock) {
        this.clusters = clusters;
        this.imports = new ClusterImport(hosts);
        this.apis = apis;
        this.backups = backups;
        this.clock = clock;
    }

    @Override
    public PkiArchiveAnswer readPkiArchive(PkiArchiveRequest request) {
        var manifest = request.manifest();
        var archive = withoutRetry(() -> clusters.on(
                manifest,
                "read the CAs and keys",
                hosts -> new PkiFiles(hosts).archive(manifest.controlPlane().hosts())));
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
        var manifest = request.manifest();
        return withoutRetry(() -> new ClusterCa(clusters.on(
                        manifest,
                        "read the CA",
                        hosts -> new PkiFiles(hosts).ca(manifest.controlPlane().hosts())))
                .sign(request, clock.instant()));
    }

    @Override
    public CertificateList listCertificates(CertificatesRequest request) {
        try {
            return new HostCertificates(clusters.hostsOf(request.manifest())).list(request.manifest());
        } catch (InterruptedException e) {
            throw stopping("list the certificates", e);
        }
    }

    @Override
    public ClusterHealth observeHealth(HealthRequest request) {
        try (var check = new BackupCheck(backups, request.manifest().name())) {
            var hosts = clusters.hostsOf(request.manifest());
            var health = new HealthObserver(hosts, apis, clock).observe(request.manifest());
            return health.withNewerPatch(new NewerPatch(hosts).of(request.manifest(), health))
                    .withBackups(check.result(BACKUPS_WITHIN));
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
