package dev.kubeone.client.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kubeone.model.access.ClientCertificateAnswer;
import dev.kubeone.model.access.ClientCertificateRequest;
import dev.kubeone.model.access.PkiArchiveAnswer;
import dev.kubeone.model.access.PkiArchiveRequest;
import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.health.ClusterHealth;
import dev.kubeone.model.health.Condition;
import dev.kubeone.model.health.HealthRequest;
import dev.kubeone.model.imports.ImportAnswer;
import dev.kubeone.model.imports.ImportRequest;
import dev.kubeone.model.imports.Imported;
import dev.kubeone.model.pki.CertificateList;
import dev.kubeone.model.pki.CertificatesRequest;
import dev.kubeone.sealing.Sealer;
import dev.kubeone.workflows.contract.AccessActivities;
import dev.kubeone.workflows.contract.FailureCodec;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/** Scripted health and credentials for the real workflows. */
final class ScriptedAccess implements AccessActivities {
    static final String ARCHIVE = "the CA keys";

    final List<ClientCertificateRequest> signed = new CopyOnWriteArrayList<>();
    final List<HealthRequest> checked = new CopyOnWriteArrayList<>();
    volatile Condition etcd = Condition.HEALTHY;
    volatile boolean installed = true;
    final List<ImportRequest> asked = new CopyOnWriteArrayList<>();
    volatile Imported imported = new Imported(false, List.of(), Map.of(), List.of());

    @Override
    public PkiArchiveAnswer readPkiArchive(PkiArchiveRequest request) {
        if (!installed) {
            throw FailureCodec.encodeFinal(new Failure(FailureKind.COMMAND_FAILED, "read", "cp-1", "no CA", ""));
        }
        return new PkiArchiveAnswer(Sealer.seal(
                request.publicKeyset(),
                ARCHIVE.getBytes(UTF_8),
                request.manifest().name()));
    }

    @Override
    public ImportAnswer importCluster(ImportRequest request) {
        asked.add(request);
        return new ImportAnswer(Sealer.seal(
                request.publicKeyset(), imported.json(), request.manifest().name()));
    }

    @Override
    public ClientCertificateAnswer signClientCertificate(ClientCertificateRequest request) {
        signed.add(request);
        return new ClientCertificateAnswer("certificate", "ca", 4_000_000_000_000L, false);
    }

    @Override
    public CertificateList listCertificates(CertificatesRequest request) {
        return new CertificateList(
                request.manifest().name(),
                List.of(new CertificateList.Entry(
                        "cp-1",
                        "/etc/kubernetes/pki/apiserver.crt",
                        false,
                        "CN=kube-apiserver",
                        "CN=kubernetes",
                        List.of("api.example.com", "\033[2J"),
                        1_000_000_000_000L,
                        "0123456789abcdef")),
                installed ? List.of() : List.of(new CertificateList.Unchecked("cp-2", "connection refused")));
    }

    @Override
    public ClusterHealth observeHealth(HealthRequest request) {
        checked.add(request);
        var healthy = Condition.HEALTHY;
        return new ClusterHealth(
                request.manifest().name(),
                new ClusterHealth.Api("1.34.4", healthy),
                List.of(),
                List.of(new ClusterHealth.Node("cp-1", "cp-1", true, "1.34.4", healthy)),
                List.of(new ClusterHealth.StaticPod("cp-1", "kube-apiserver", "1.34.4", healthy)),
                List.of(new ClusterHealth.EtcdMember("cp-1", "cp-1", "1e", "leader", "3.6.5", etcd)),
                List.of(new ClusterHealth.Component("Deployment kube-system/coredns", 2, 2, healthy)),
                List.of(
                        new ClusterHealth.Certificate("cp-1", "front-proxy-ca", 5_000_000_000_000L, healthy),
                        new ClusterHealth.Certificate("cp-1", "etcd-peer", 4_000_000_000_000L, healthy)),
                null,
                List.of(),
                "");
    }
}
