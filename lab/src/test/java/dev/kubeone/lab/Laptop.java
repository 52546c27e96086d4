package dev.kubeone.lab;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** An operator's machine in local mode. It shares only the simulated hosts with the others. */
final class Laptop implements AutoCloseable {
    private final Path directory;
    private final LocalClient local;

    Laptop(Path team, String name) throws IOException {
        directory = team.resolve(name);
        Files.createSymbolicLink(
                Files.createDirectories(directory.resolve("kubeone")).resolve("simulated"),
                Files.createDirectories(team.resolve("simulated")));
        var environment = new HashMap<>(LocalClient.SIMULATED);
        environment.put("HOSTNAME", name);
        local = new LocalClient(directory, environment);
    }

    /**
     * Replaces the checkout with a cluster of one control plane and one worker node.
     *
     * @param hosts a number that selects the machines
     * @param addons the names of ConfigMaps
     */
    Laptop checkOut(String cluster, int hosts, String... addons) {
        Program.run(Map.of(), "rm", "-rf", file("addons").toString()).mustSucceed();
        Stream.concat(Stream.of("base"), Stream.of(addons))
                .forEach(name -> LabCluster.write(
                        file("addons/" + name + ".yaml"),
                        "{apiVersion: v1, kind: ConfigMap, metadata: {name: " + name + ", namespace: default}}\n"));
        LabCluster.write(file("kubeone.yaml"), """
                apiVersion: kubeone.k8c.io/v1beta2
                kind: KubeOneCluster
                name: %1$s
                versions: {kubernetes: 1.35.4}
                cloudProvider: {none: {}}
                apiEndpoint: {host: %1$s.example.com}
                addons: {path: addons}
                controlPlane: {hosts: [{publicAddress: 192.0.2.%2$d, hostname: cp-%2$d, sshUsername: op, sshPrivateKeyFile: id}]}
                staticWorkers: {hosts: [{publicAddress: 198.51.100.%2$d, hostname: w-%2$d, sshUsername: op, sshPrivateKeyFile: id}]}
                """.formatted(cluster, hosts));
        return this;
    }

    Laptop edit(UnaryOperator<String> change) throws IOException {
        Files.writeString(file("kubeone.yaml"), change.apply(Files.readString(file("kubeone.yaml"))));
        return this;
    }

    /** Runs a command that must exit with this code, and returns its output. */
    String run(int exitCode, String line) {
        var output = local.client(line.split(" ")).mustExit(exitCode).output();
        System.out.println(directory.getFileName() + "$ kubeone-client " + line + "\n" + output);
        return output;
    }

    JsonNode json(String line) throws IOException {
        return local.json(line.split(" "));
    }

    String clusterId() {
        return local.shell("$KUBEONE_HOME/bin/kubeone-client plan -o json 2>/dev/null")
                .json()
                .at("/record/id")
                .asText();
    }

    /** Triggers a schedule, and returns its description after that firing. */
    JsonNode fire(String schedule, String cluster) throws IOException {
        var describe = schedule + " describe " + cluster;
        var before = json(describe).path("lastAtMs").asLong();
        run(0, schedule + " trigger " + cluster);
        return SimulatedSite.patiently("the firing")
                .until(
                        () -> json(describe),
                        view -> view.path("lastAtMs").asLong() > before
                                && !view.toString().contains("RUNNING"));
    }

    void cancel(String cluster) {
        run(0, "cancel " + cluster);
        run(24, "watch " + cluster);
    }

    void deleteHistories() {
        run(0, "local stop");
        local.shell("find kubeone/ -name 'temporal.db*' -print -delete | grep .")
                .mustSucceed();
    }

    void vanish() throws IOException {
        local.vanish();
    }

    Path file(String name) {
        return directory.resolve(name);
    }

    @Override
    public void close() {
        local.close();
    }
}
