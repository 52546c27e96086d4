package dev.kubeone.client.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.kubeone.client.SampleRehearsals;
import dev.kubeone.client.console.ConsoleContext;
import dev.kubeone.client.server.Server;
import dev.kubeone.model.messages.RehearsalOrder;
import dev.kubeone.model.messages.RehearsalRequest;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.model.rehearsal.Rehearsal;
import dev.kubeone.workflows.connection.WorkflowJson;
import dev.kubeone.workflows.contract.Names;
import dev.kubeone.workflows.contract.RehearseActivities;
import dev.kubeone.workflows.lock.RunExclusion;
import dev.kubeone.workflows.orchestration.EtcdDefragmentAllWorkflowImpl;
import dev.kubeone.workflows.orchestration.QueryWorkflows.CertificatesWorkflowImpl;
import dev.kubeone.workflows.orchestration.QueryWorkflows.ClientCertificateWorkflowImpl;
import dev.kubeone.workflows.orchestration.QueryWorkflows.EtcdDefragmentWorkflowImpl;
import dev.kubeone.workflows.orchestration.QueryWorkflows.EtcdDisarmWorkflowImpl;
import dev.kubeone.workflows.orchestration.QueryWorkflows.EtcdStatusWorkflowImpl;
import dev.kubeone.workflows.orchestration.QueryWorkflows.HealthWorkflowImpl;
import dev.kubeone.workflows.orchestration.QueryWorkflows.HostKeysWorkflowImpl;
import dev.kubeone.workflows.orchestration.QueryWorkflows.ImportWorkflowImpl;
import dev.kubeone.workflows.orchestration.QueryWorkflows.KubeconfigWorkflowImpl;
import dev.kubeone.workflows.orchestration.QueryWorkflows.LookupWorkflowImpl;
import dev.kubeone.workflows.orchestration.QueryWorkflows.MachinesWorkflowImpl;
import dev.kubeone.workflows.orchestration.QueryWorkflows.PkiArchiveWorkflowImpl;
import dev.kubeone.workflows.orchestration.QueryWorkflows.WorkerKeyWorkflowImpl;
import dev.kubeone.workflows.orchestration.RehearseWorkflowImpl;
import dev.kubeone.workflows.orchestration.RunWorkflows.ApplyWorkflowImpl;
import dev.kubeone.workflows.orchestration.RunWorkflows.InstallWorkflowImpl;
import dev.kubeone.workflows.orchestration.RunWorkflows.ReconcileWorkflowImpl;
import dev.kubeone.workflows.orchestration.RunWorkflows.RecoverWorkflowImpl;
import dev.kubeone.workflows.orchestration.RunWorkflows.RenewWorkflowImpl;
import dev.kubeone.workflows.orchestration.RunWorkflows.ResetWorkflowImpl;
import dev.kubeone.workflows.orchestration.RunWorkflows.RestoreWorkflowImpl;
import dev.kubeone.workflows.orchestration.RunWorkflows.RotateWorkflowImpl;
import dev.kubeone.workflows.orchestration.RunWorkflows.UpgradeWorkflowImpl;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowClientOptions;
import io.temporal.common.interceptors.ActivityInboundCallsInterceptor;
import io.temporal.common.interceptors.WorkerInterceptorBase;
import io.temporal.serviceclient.WorkflowServiceStubs;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;
import io.temporal.testing.TestEnvironmentOptions;
import io.temporal.testing.TestWorkflowEnvironment;
import io.temporal.worker.WorkerFactoryOptions;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs commands against the real workflows. Only activities that access hosts are scripted. */
@Timeout(value = 30, unit = TimeUnit.SECONDS)
abstract class CommandCase {
    static final String MANIFEST = """
            apiVersion: kubeone.k8c.io/v1beta2
            kind: KubeOneCluster
            name: prod
            versions:
              kubernetes: 1.34.4
            cloudProvider:
              none: {}
            clusterNetwork:
              cni:
                external: {}
            apiEndpoint:
              host: 192.0.2.10
            controlPlane:
              hosts:
                - publicAddress: 192.0.2.11
                  hostname: cp-1
                  sshPrivateKeyFile: id
            staticWorkers:
              hosts:
                - publicAddress: 192.0.2.21
                  hostname: w-1
                  sshPrivateKeyFile: id
            """;

    final TestWorkflowEnvironment temporal = TestWorkflowEnvironment.newInstance(TestEnvironmentOptions.newBuilder()
            .setWorkerFactoryOptions(WorkerFactoryOptions.newBuilder()
                    .setWorkerInterceptors(new WorkerInterceptorBase() {
                        @Override
                        public ActivityInboundCallsInterceptor interceptActivity(ActivityInboundCallsInterceptor next) {
                            return runExclusion().interceptActivity(next);
                        }
                    })
                    .build())
            .setWorkflowClientOptions(WorkflowClientOptions.newBuilder()
                    .setDataConverter(WorkflowJson.dataConverter())
                    .build())
            .build());
    final ScriptedCluster cluster = new ScriptedCluster();
    final ScriptedAccess access = new ScriptedAccess();
    final ScriptedEtcd etcd = new ScriptedEtcd();
    final ScriptedHostKeys hostKeys = new ScriptedHostKeys();
    final List<RehearsalRequest> rehearsed = new CopyOnWriteArrayList<>();
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    @TempDir
    Path folder;

    final Map<String, String> environment = new TreeMap<>(Map.of(
            "HOSTNAME",
            "desk",
            "XDG_CONFIG_HOME",
            Path.of("target/config").toAbsolutePath().toString()));

    private String typed = "";
    private boolean terminal;

    @BeforeEach
    void startWorker() throws IOException {
        Files.writeString(folder.resolve("kubeone.yaml"), MANIFEST);
        var worker = temporal.newWorker(Names.TASK_QUEUE);
        worker.registerWorkflowImplementationTypes(
                ApplyWorkflowImpl.class,
                InstallWorkflowImpl.class,
                ResetWorkflowImpl.class,
                RestoreWorkflowImpl.class,
                RecoverWorkflowImpl.class,
                RenewWorkflowImpl.class,
                RotateWorkflowImpl.class,
                ReconcileWorkflowImpl.class,
                UpgradeWorkflowImpl.class,
                HostKeysWorkflowImpl.class,
                KubeconfigWorkflowImpl.class,
                ClientCertificateWorkflowImpl.class,
                PkiArchiveWorkflowImpl.class,
                ImportWorkflowImpl.class,
                CertificatesWorkflowImpl.class,
                HealthWorkflowImpl.class,
                EtcdStatusWorkflowImpl.class,
                EtcdDefragmentWorkflowImpl.class,
                EtcdDefragmentAllWorkflowImpl.class,
                EtcdDisarmWorkflowImpl.class,
                LookupWorkflowImpl.class,
                MachinesWorkflowImpl.class,
                RehearseWorkflowImpl.class,
                WorkerKeyWorkflowImpl.class);
        worker.registerActivitiesImplementations(
                cluster,
                new ScriptedRecords(cluster),
                (RehearseActivities) this::rehearsed,
                hostKeys,
                access,
                etcd,
                runExclusion(),
                cluster.steps());
        temporal.start();
    }

    private RunExclusion runExclusion() {
        return new RunExclusion(temporal.getWorkflowClient(), Duration.ofMillis(100));
    }

    @AfterEach
    void stopWorker() {
        temporal.close();
    }

    private Rehearsal rehearsed(RehearsalOrder order) {
        rehearsed.add(order.request());
        return order.request().kind() == RunKind.UPGRADE ? SampleRehearsals.eventful() : SampleRehearsals.refused();
    }

    final int run(String... arguments) {
        var code = Program.run(arguments, console(), (flags, purpose) -> server());
        // Surefire records this output, which helps diagnose an unexpected exit code.
        System.out.println(String.join(" ", arguments) + " → " + code + "\n" + out() + err());
        return code;
    }

    final ConsoleContext console() {
        return new ConsoleContext(
                new PrintStream(out, true, UTF_8),
                new PrintStream(err, true, UTF_8),
                new BufferedReader(new StringReader(typed)),
                terminal,
                false,
                environment,
                folder,
                Clock.systemUTC());
    }

    // Each command closes its connection; the environment's own must stay open.
    final Server server() {
        var stubs = WorkflowServiceStubs.newServiceStubs(WorkflowServiceStubsOptions.newBuilder()
                .setChannel(temporal.getWorkflowServiceStubs().getRawChannel())
                .build());
        return new Server(
                WorkflowClient.newInstance(
                        stubs,
                        WorkflowClientOptions.newBuilder()
                                .setDataConverter(WorkflowJson.dataConverter())
                                .build()),
                "test",
                "http://ui/",
                false,
                Names.TASK_QUEUE,
                stubs::shutdownNow);
    }

    final void answer(String text) {
        terminal = true;
        typed = text;
    }

    final void pipe(String text) {
        typed = text;
    }

    final void forget() {
        out.reset();
        err.reset();
    }

    final String out() {
        return out.toString(UTF_8);
    }

    final String err() {
        return err.toString(UTF_8);
    }

    final JsonNode json() throws IOException {
        return new ObjectMapper().readTree(out());
    }
}
