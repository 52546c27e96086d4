package dev.kubeone.lab;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.kubeone.model.messages.RunRequest;
import dev.kubeone.model.run.RunState;
import dev.kubeone.model.run.RunStatus;
import dev.kubeone.sealing.SigningKey;
import dev.kubeone.testing.DevServer;
import dev.kubeone.workflows.connection.RpcDeadlines;
import dev.kubeone.workflows.connection.ServerProfile;
import dev.kubeone.workflows.connection.TemporalConnection;
import dev.kubeone.workflows.contract.Names;
import dev.kubeone.workflows.schedules.ScheduleStore;
import dev.kubeone.workflows.schedules.StoredSchedule;
import dev.kubeone.workflows.trust.Signer;
import io.temporal.api.enums.v1.WorkflowExecutionStatus;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** A real Temporal server with the shipped worker and client, and one simulated cluster. */
final class SimulatedSite implements AutoCloseable {
    static final String CLUSTER = "prod";

    /** The user whose key has every role. */
    static final String OWNER = "owner";

    private static final String MANIFEST = """
            apiVersion: kubeone.k8c.io/v1beta2
            kind: KubeOneCluster
            name: prod
            versions: {kubernetes: %s}
            cloudProvider: {none: {}}
            addons: {enable: true, path: addons}
            controlPlane:
              hosts:
              - {publicAddress: 192.0.2.11, hostname: cp-1, sshUsername: op, sshPrivateKeyFile: /key}
            """;

    private final Path folder;
    private final String address;
    private final Program server;
    private final SimulatedUsers users;
    private final TemporalConnection connection;
    private final List<Program> workers = new ArrayList<>();

    SimulatedSite(Path folder) {
        this.folder = folder;
        var port = String.valueOf(DevServer.freePort());
        this.address = "127.0.0.1:" + port;
        this.server = Program.start(
                Map.of(),
                List.of(
                        Checkout.temporal().toString(),
                        "server",
                        "start-dev",
                        "--headless",
                        "--ip",
                        "127.0.0.1",
                        "--port",
                        port));
        this.users = new SimulatedUsers(folder, address);
        this.connection = users.connect();
        allow(OWNER, "*");
        addAddon("first");
        setVersion("1.33.13");
    }

    static ConditionFactory patiently(String what) {
        return Awaitility.await(what).atMost(Duration.ofMinutes(3)).pollInterval(Duration.ofMillis(200));
    }

    /** Replaces the running worker with one that uses the given KUBEONE_TRUST. */
    void startWorker(String trust) {
        workers.forEach(Program::close);
        workers.add(users.startWorker("worker", Map.of("KUBEONE_TRUST", trust, "KUBEONE_SIMULATION_SPEED", "100")));
    }

    /** Creates a key for a user and grants it the given roles. */
    void allow(String user, String namespaces) {
        users.allow(user, "namespaces=\"" + namespaces + "\"");
    }

    void setVersion(String version) {
        users.write("kubeone.yaml", MANIFEST.formatted(version));
    }

    void setManifest(String text) {
        users.write("kubeone.yaml", text);
    }

    void addAddon(String name) {
        users.write(
                "addons/" + name + ".yaml",
                "{apiVersion: v1, kind: ConfigMap, metadata: {name: " + name + ", namespace: default}}\n");
    }

    /** @param yaml the faults to inject on the cluster's host; "" for none */
    void setFault(String yaml) {
        setFault("cp-1", yaml);
    }

    void setFault(String host, String yaml) {
        users.write("worker/kubeone/simulated/faults/" + host + ".yaml", yaml);
    }

    /** Runs the client as the owner. */
    Program.Ended client(String... arguments) {
        return as(OWNER, arguments);
    }

    /** Runs the client in the directory of the manifest. */
    Program.Ended as(String user, String... arguments) {
        return users.run(Checkout.CLIENT, user, arguments);
    }

    /** Runs the kubeone launcher as the owner. */
    Program.Ended kubeone(String... arguments) {
        return users.run(Checkout.KUBEONE, OWNER, arguments);
    }

    /** Starts an apply that waits for approval, signed by a user. The client starts one only on a terminal. */
    void startUnapproved(String user, RunRequest request) {
        var options = WorkflowOptions.newBuilder()
                .setWorkflowId(Names.clusterWorkflow(CLUSTER))
                .setTaskQueue(Names.SIMULATED_TASK_QUEUE)
                .build();
        try (var signed = signedBy(user)) {
            var run = signed.client().newUntypedWorkflowStub("ApplyWorkflow", options);
            run.start(new RunRequest(request.manifest(), request.files(), false, false, user, request.options()));
            patiently("the plan")
                    .ignoreExceptions()
                    .until(() -> run.query("status", RunStatus.class).state() == RunState.AWAITING_APPROVAL);
        }
    }

    /** Returns a connection that signs requests. The caller must close it. */
    TemporalConnection signedBy(String user) {
        var key = SigningKey.read(folder.resolve(user + "/kubeone/signing-key"));
        return TemporalConnection.open(
                ServerProfile.plain(address), RpcDeadlines.COMMAND, Optional.of(new User(user, key)));
    }

    private record User(String who, SigningKey key) implements Signer {
        @Override
        public String sign(String namespace, byte[] text) {
            return key.sign(namespace, text);
        }
    }

    /** Runs the client with {@code -o json} and parses the output. */
    JsonNode json(String... arguments) throws IOException {
        var command = new ArrayList<>(List.of(arguments));
        command.addAll(List.of("-o", "json"));
        return new ObjectMapper()
                .readTree(client(command.toArray(String[]::new)).mustSucceed().output());
    }

    /** Returns a Temporal client that does not sign requests. */
    WorkflowClient temporal() {
        return connection.client();
    }

    StoredSchedule schedule() {
        return new ScheduleStore(temporal()).read(CLUSTER);
    }

    /** Edits the schedule on the server, as another tool would. */
    void editSchedule(UnaryOperator<StoredSchedule> edit) {
        new ScheduleStore(temporal()).change(schedule(), edit);
    }

    /** Triggers the schedule and waits for that firing to finish. */
    void fire() {
        var before = schedule().info().getActionCount();
        client("schedule", "trigger", CLUSTER).mustSucceed();
        var actions = patiently("the firing to start")
                .until(() -> schedule().info(), info -> info.getActionCount() > before)
                .getRecentActionsList();
        awaitClosed(actions.get(actions.size() - 1).getStartWorkflowResult().getWorkflowId());
    }

    /** Triggers the backup schedule, and returns its description after that firing. */
    JsonNode fireBackup() throws IOException {
        var before = json("backup", "schedule", "describe").at("/lastAtMs").asLong();
        client("backup", "schedule", "trigger").mustSucceed();
        return patiently("the firing")
                .until(
                        () -> json("backup", "schedule", "describe"),
                        view -> view.at("/lastAtMs").asLong() > before
                                && !view.at("/lastOutcome").asText().equals("RUNNING"));
    }

    /** Waits for the cluster's latest run to finish. */
    void awaitRun() {
        awaitClosed(Names.clusterWorkflow(CLUSTER));
    }

    private void awaitClosed(String workflow) {
        patiently(workflow + " to close")
                .until(() ->
                        temporal().newUntypedWorkflowStub(workflow).describe().getStatus()
                                != WorkflowExecutionStatus.WORKFLOW_EXECUTION_STATUS_RUNNING);
    }

    @Override
    public void close() {
        workers.forEach(Program::kill);
        connection.close();
        server.close();
    }
}
