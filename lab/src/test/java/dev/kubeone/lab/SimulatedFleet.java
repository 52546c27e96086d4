package dev.kubeone.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.fleet.RolloutStatus;
import dev.kubeone.testing.DevServer;
import dev.kubeone.workflows.connection.Pollers;
import dev.kubeone.workflows.connection.TemporalConnection;
import dev.kubeone.workflows.contract.Names;
import io.temporal.client.WorkflowClient;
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

    private final SimulatedUsers users;
    private final DevServer server;
    private final TemporalConnection connection;
    private final Map<String, Program> workers = new TreeMap<>();

    SimulatedFleet(Path folder) {
        this.server = DevServer.started(folder, List.of());
        this.users = new SimulatedUsers(folder, server.address());
        this.connection = users.connect();
        allow(OWNER, "");
    }

    /** Kills the site's worker, if it has one, and starts another. */
    void startWorker(String site) {
        startWorker(site, Map.of());
    }

    void startWorker(String site, Map<String, String> more) {
        Optional.ofNullable(workers.get(site)).ifPresent(Program::kill);
        var environment = new TreeMap<>(more);
        environment.put("KUBEONE_SITE", site);
        environment.put("KUBEONE_SIMULATION_SPEED", "1000");
        workers.put(site, users.startWorker("site-" + site, environment));
        SimulatedSite.patiently("the server to list the worker")
                .until(() -> Pollers.any(temporal(), Names.atSite(Names.SIMULATED_TASK_QUEUE, site)));
    }

    void restartServer() {
        server.kill();
        server.start();
    }

    Program worker(String site) {
        return workers.get(site);
    }

    void allow(String user, String options) {
        users.allow(user, options);
    }

    void revoke(String user) {
        users.revoke(user);
    }

    /** Writes NAME.yaml for a cluster of one host. Its hostname is the cluster's name. */
    void cluster(String name, String site, String address, String version, String more) {
        users.write(name + ".yaml", """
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

    /** Writes manifests for the site east, and returns them as the clusters of a wave. */
    List<String> clusters(int count, int hosts, String version) {
        var members = new ArrayList<String>();
        for (var n = 0; n < count; n++) {
            var workers = new ArrayList<String>();
            for (var host = 2; host <= hosts; host++) {
                workers.add(
                        "{publicAddress: 10.0.%d.%d, hostname: c-%1$d-w-%2$d, sshUsername: op, sshPrivateKeyFile: /key}"
                                .formatted(n, host));
            }
            cluster("c-" + n, "east", "10.0." + n + ".1", version, "staticWorkers: {hosts: " + workers + "}\n");
            members.add("{manifest: c-" + n + ".yaml}");
        }
        return members;
    }

    /** Writes fleet.yaml. */
    void fleet(String name, String site, String waves) {
        users.write(
                "fleet.yaml",
                "apiVersion: kubeone.k8c.io/v1beta2\nkind: KubeOneFleet\nname: " + name + "\nsite: " + site
                        + "\nwaves:\n" + waves);
    }

    /** @param yaml the faults to inject on a host; "" for none */
    void setFault(String site, String host, String yaml) {
        users.write("site-" + site + "/kubeone/simulated/faults/" + host + ".yaml", yaml);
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
        return users.start(user, arguments);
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

    /** With {@code -Dkubeone.histories=DIR}, saves a workflow's latest history for the replay test. */
    void keepHistory(String workflow, String name) {
        var kept = System.getProperty("kubeone.histories", "");
        if (!kept.isEmpty()) {
            LabCluster.write(
                    Path.of(kept, name + ".json"),
                    temporal().fetchHistory(workflow).toJson(false) + "\n");
        }
    }

    static void assertEnds(Program.Ended ended, int code, String... texts) {
        assertThat(ended.output()).contains(texts);
        assertThat(ended.code()).as(ended.output()).isEqualTo(code);
    }

    @Override
    public void close() {
        workers.values().forEach(Program::kill);
        connection.close();
        server.close();
    }
}
