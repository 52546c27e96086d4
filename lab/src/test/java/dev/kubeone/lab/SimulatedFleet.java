package dev.kubeone.lab;

import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.fleet.RolloutStatus;
import dev.kubeone.testing.DevServer;
import dev.kubeone.workflows.connection.Pollers;
import dev.kubeone.workflows.connection.RpcDeadlines;
import dev.kubeone.workflows.connection.ServerProfile;
import dev.kubeone.workflows.connection.TemporalConnection;
import dev.kubeone.workflows.contract.Names;
import io.temporal.client.WorkflowClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/** A real Temporal server with the shipped client, and a shipped worker with its own keys and simulated hosts at each site. */
final class SimulatedFleet implements AutoCloseable {
    static final String OWNER = "owner";

    private final Path folder;
    private final DevServer server;
    private final TemporalConnection connection;
    private final Map<String, Program> workers = new TreeMap<>();
    private final Map<String, String> signers = new TreeMap<>();

    SimulatedFleet(Path folder) {
        this.folder = folder;
        this.server = DevServer.started(folder, List.of());
        this.connection = SimulatedSite.patiently("the Temporal server")
                .ignoreException(OperatorException.class)
                .until(
                        () -> TemporalConnection.open(ServerProfile.plain(server.address()), RpcDeadlines.COMMAND),
                        any -> true);
        allow(OWNER, "");
    }

    /** Kills the site's worker, if it has one, and starts another. */
    void startWorker(String site) {
        Optional.ofNullable(workers.get(site)).ifPresent(Program::kill);
        var environment = new TreeMap<>(environment("site-" + site));
        environment.put("KUBEONE_SITE", site);
        environment.put(
                "KUBEONE_ALLOWED_SIGNERS", folder.resolve("allowed_signers").toString());
        environment.put("KUBEONE_SIMULATION_SPEED", "1000");
        environment.put("KUBEONE_WORKER_JAVA_OPTS", "-XX:TieredStopAtLevel=1");
        var worker = Program.start(environment, List.of(Checkout.WORKER.toString()));
        workers.put(site, worker);
        SimulatedSite.patiently("the worker to poll")
                .until(() -> Pollers.any(temporal(), Names.atSite(Names.SIMULATED_TASK_QUEUE, site))
                        && worker.text().contains(" is polling task queue "));
    }

    void restartServer() {
        server.kill();
        server.start();
    }

    Program worker(String site) {
        return workers.get(site);
    }

    void allow(String user, String options) {
        var key = as(user, "key").mustSucceed().output().strip().split(" ", 2)[1];
        signers.put(user, user + " " + options + " " + key);
        write("allowed_signers", String.join("\n", signers.values()));
    }

    void revoke(String user) {
        signers.remove(user);
        write("allowed_signers", String.join("\n", signers.values()));
    }

    /** Writes NAME.yaml for a cluster of one host. Its hostname is the cluster's name. */
    void cluster(String name, String site, String address, String version, String more) {
        write(name + ".yaml", """
                apiVersion: kubeone.k8c.io/v1beta2
                kind: KubeOneCluster
                name: %s
                site: %s
                versions: {kubernetes: %s}
                cloudProvider: {none: {}}
                controlPlane:
                  hosts: [{publicAddress: %s, hostname: %1$s, sshUsername: op, sshPrivateKeyFile: /key}]
                """.formatted(name, site, version, address) + more);
    }

    /** Writes fleet.yaml. */
    void fleet(String name, String site, String waves) {
        write(
                "fleet.yaml",
                "apiVersion: kubeone.k8c.io/v1beta2\nkind: KubeOneFleet\nname: " + name + "\nsite: " + site
                        + "\nwaves:\n" + waves);
    }

    /** @param yaml the faults to inject on a cluster's host; "" for none */
    void setFault(String site, String cluster, String yaml) {
        write("site-" + site + "/kubeone/simulated/faults/" + cluster + ".yaml", yaml);
    }

    Program.Ended client(String... arguments) {
        return as(OWNER, arguments);
    }

    Program.Ended as(String user, String... arguments) {
        try (var client = start(user, arguments)) {
            var ended = client.await(Duration.ofMinutes(5));
            System.out.println("$ kubeone-client " + String.join(" ", arguments) + "\n" + ended.output());
            return ended;
        }
    }

    Program start(String user, String... arguments) {
        var command = new ArrayList<>(List.of("env", "-C", folder.toString(), Checkout.CLIENT.toString()));
        command.addAll(List.of(arguments));
        return Program.start(environment(user), command);
    }

    /** Returns a Temporal client that does not sign requests. */
    WorkflowClient temporal() {
        return connection.client();
    }

    RolloutStatus await(String fleet, Predicate<RolloutStatus> condition) {
        return SimulatedSite.patiently("the rollout")
                .ignoreExceptions()
                .until(
                        () -> temporal()
                                .newUntypedWorkflowStub(Names.rollout(fleet))
                                .query("status", RolloutStatus.class),
                        condition);
    }

    private Map<String, String> environment(String user) {
        return Map.of(
                "TEMPORAL_ADDRESS",
                server.address(),
                "KUBEONE_HOSTS",
                "simulated",
                "HOSTNAME",
                user,
                "XDG_CONFIG_HOME",
                folder.resolve(user + "/config").toString(),
                "XDG_STATE_HOME",
                folder.resolve(user).toString());
    }

    private void write(String name, String text) {
        try {
            Files.createDirectories(folder.resolve(name).getParent());
            Files.writeString(folder.resolve(name), text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        workers.values().forEach(Program::kill);
        connection.close();
        server.close();
    }
}
