package dev.kubeone.worker;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kubeone.model.access.ClientCertificateAnswer;
import dev.kubeone.model.access.ClientCertificateRequest;
import dev.kubeone.model.access.PkiArchiveAnswer;
import dev.kubeone.model.access.PkiArchiveRequest;
import dev.kubeone.model.etcd.DefragmentRequest;
import dev.kubeone.model.etcd.Defragmentation;
import dev.kubeone.model.etcd.Defragmented;
import dev.kubeone.model.etcd.DisarmRequest;
import dev.kubeone.model.etcd.Disarmed;
import dev.kubeone.model.etcd.EtcdStatus;
import dev.kubeone.model.etcd.EtcdStatusRequest;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.health.ClusterHealth;
import dev.kubeone.model.health.Health;
import dev.kubeone.model.health.HealthRequest;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.KubeconfigRequest;
import dev.kubeone.model.run.RunState;
import dev.kubeone.sealing.RecipientKey;
import dev.kubeone.simulation.ExampleCluster;
import dev.kubeone.workflows.connection.RpcDeadlines;
import dev.kubeone.workflows.connection.ServerProfile;
import dev.kubeone.workflows.connection.TemporalConnection;
import dev.kubeone.workflows.contract.FailureCodec;
import dev.kubeone.workflows.contract.Names;
import dev.kubeone.workflows.trust.RequestCheck;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowOptions;
import io.temporal.client.WorkflowStub;
import java.io.ByteArrayInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests health and credential requests with a real server, signatures and simulated hosts. */
class AccessIT {
    private static final KubeOneCluster MANIFEST = ExampleCluster.named("demo");

    @TempDir
    private Path folder;

    @Test
    void viewersSeeHealthAndOnlyAdminsGetCredentials() throws Exception {
        var admin = TestSigner.in(folder.resolve("admin"));
        var other = TestSigner.in(folder.resolve("other"));
        Files.createDirectories(folder.resolve("state"));
        Files.writeString(
                folder.resolve("state/allowed_signers"),
                admin.line("admin@example.org", "") + "\n"
                        + other.line(
                                "other@example.org", "namespaces=\"kubeone:view,kubeone:operate,kubeone:approve\" ")
                        + "\n");
        try (var site = new Site(folder, 100, Map.of(), Optional.of(admin));
                var limited = TemporalConnection.open(
                        ServerProfile.plain(site.server().address()), RpcDeadlines.COMMAND, Optional.of(other))) {
            site.startWorker();
            assertThat(health(limited.client()).nodes())
                    .allMatch(node -> node.condition().reason().equals("the host has not joined a cluster"));
            var early = start(site.client(), "KubeconfigWorkflow", new KubeconfigRequest(MANIFEST, ""));
            assertThatThrownBy(() -> early.getResult(Object.class))
                    .satisfies(failed -> assertThat(
                                    FailureCodec.decode(failed).orElseThrow().kind())
                            .isEqualTo(FailureKind.KUBERNETES_API));
            assertThat(site.result(site.start(MANIFEST), 120).state()).isEqualTo(RunState.DONE);
            assertThat(health(limited.client()).health()).isEqualTo(Health.HEALTHY);

            onlyAdminsGetTheArchive(site, limited.client());
            onlyAdminsGetACertificate(site, limited.client());
            onlyAdminsForceEtcdMaintenance(site, limited.client());
        }
    }

    private static void onlyAdminsForceEtcdMaintenance(Site site, WorkflowClient limited) {
        var status = start(limited, "EtcdStatusWorkflow", new EtcdStatusRequest(MANIFEST))
                .getResult(EtcdStatus.class);
        assertThat(status.health()).isEqualTo(Health.HEALTHY);
        assertThat(status.voters()).hasSameSizeAs(MANIFEST.controlPlane().hosts());
        var member = status.voters().get(0).name();

        assertThat(start(limited, "EtcdDefragmentWorkflow", new DefragmentRequest(MANIFEST, member, true, false))
                        .getResult(Defragmented.class)
                        .member())
                .isEqualTo(member);
        assertRefused(start(limited, "EtcdDefragmentWorkflow", new DefragmentRequest(MANIFEST, member, false, true)));
        assertThat(start(limited, "EtcdDefragmentAllWorkflow", new DefragmentRequest(MANIFEST, "", false, false))
                        .getResult(Defragmentation.class)
                        .done())
                .hasSameSizeAs(status.voters());
        assertRefused(start(limited, "EtcdDefragmentAllWorkflow", new DefragmentRequest(MANIFEST, "", false, true)));
        assertRefused(start(limited, "EtcdDisarmWorkflow", new DisarmRequest(MANIFEST, "", true)));
        assertThat(start(site.client(), "EtcdDisarmWorkflow", new DisarmRequest(MANIFEST, "", true))
                        .getResult(Disarmed.class)
                        .alarms())
                .isEmpty();
    }

    private static void onlyAdminsGetTheArchive(Site site, WorkflowClient limited) throws Exception {
        var key = RecipientKey.generate();
        var request = new PkiArchiveRequest(MANIFEST, key.publicKeyset());
        assertRefused(start(limited, "PkiArchiveWorkflow", request));

        var sealed = start(site.client(), "PkiArchiveWorkflow", request)
                .getResult(PkiArchiveAnswer.class)
                .sealed();

        try (var tar = new GZIPInputStream(new ByteArrayInputStream(key.opener().open(sealed, "demo")))) {
            assertThat(new String(tar.readAllBytes(), UTF_8)).contains("etc/kubernetes/pki/ca.key", "PRIVATE KEY");
        }
    }

    private static void onlyAdminsGetACertificate(Site site, WorkflowClient limited) throws Exception {
        var key = java.security.KeyPairGenerator.getInstance("EC")
                .generateKeyPair()
                .getPublic();
        var request = new ClientCertificateRequest(
                MANIFEST, Base64.getEncoder().encodeToString(key.getEncoded()), "ana", List.of("dev"), 60);
        assertRefused(start(limited, "ClientCertificateWorkflow", request));

        var answer =
                start(site.client(), "ClientCertificateWorkflow", request).getResult(ClientCertificateAnswer.class);

        assertThat(answer.toString()).contains("BEGIN CERTIFICATE").doesNotContain("PRIVATE KEY");
    }

    private static void assertRefused(WorkflowStub workflow) {
        assertThatThrownBy(() -> workflow.getResult(Object.class))
                .satisfies(failed -> assertThat(
                                FailureCodec.decode(failed).orElseThrow().what())
                        .isEqualTo(RequestCheck.ACTION));
    }

    private static ClusterHealth health(WorkflowClient client) {
        return start(client, "HealthWorkflow", new HealthRequest(MANIFEST)).getResult(ClusterHealth.class);
    }

    private static WorkflowStub start(WorkflowClient client, String type, Object request) {
        var stub = client.newUntypedWorkflowStub(
                type,
                WorkflowOptions.newBuilder()
                        .setWorkflowId(type + "/" + UUID.randomUUID())
                        .setTaskQueue(Names.SIMULATED_TASK_QUEUE)
                        .setWorkflowExecutionTimeout(Duration.ofMinutes(2))
                        .build());
        stub.start(request);
        return stub;
    }
}
