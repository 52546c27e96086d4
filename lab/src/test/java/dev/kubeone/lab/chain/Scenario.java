package dev.kubeone.lab.chain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.lab.ChangingCluster;
import dev.kubeone.lab.HostFaults;
import dev.kubeone.lab.Invariants;
import dev.kubeone.lab.LabCluster;
import dev.kubeone.lab.LabHosts;
import dev.kubeone.lab.Program;
import dev.kubeone.lab.Program.Ended;
import dev.kubeone.lab.RestoredCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** One operation or fault in a {@link Chain}. It continues with the cluster that the previous scenario has left. */
abstract class Scenario {
    static final String KUBECTL = ChangingCluster.KUBECTL;
    static final String PKI = "/etc/kubernetes/pki/";
    static final int DONE_IN_PART = 20;
    static final int BLOCKED = 21;
    static final int PARKED = 23;
    static final int DRIFT = 25;
    private static final Duration LONGEST = Duration.ofMinutes(20);

    LabCluster lab;
    LabHosts hosts;
    ChangingCluster cluster;
    Invariants invariants;
    Availability availability;

    abstract void run() throws Exception;

    /** Returns whether it leaves a complete, managed cluster, for which the invariants must hold. */
    boolean endsHealthy() {
        return true;
    }

    final String name() {
        return getClass().getSimpleName();
    }

    final void runOn(LabCluster lab, ChangingCluster cluster, Invariants invariants, Availability availability)
            throws Exception {
        this.lab = lab;
        this.hosts = lab.hosts();
        this.cluster = cluster;
        this.invariants = invariants;
        this.availability = availability;
        run();
    }

    /** Starts the client with the manifest. */
    final Program start(String... arguments) {
        return lab.startClient(Stream.concat(
                        Stream.of(arguments), Stream.of("-m", cluster.manifest().toString()))
                .toList());
    }

    final Ended client(String... arguments) {
        try (var client = start(arguments)) {
            return finish(client);
        }
    }

    /** Returns the output of a command that must succeed. */
    final String succeed(String... arguments) {
        return client(arguments).mustSucceed().output();
    }

    /** Also prints the output, from which the guides quote. */
    final String shown(int exitCode, String... arguments) {
        var output = client(arguments).mustExit(exitCode).output();
        System.out.println("$ kubeone-client " + String.join(" ", arguments) + "\n" + output);
        return output;
    }

    /** Continues with a new manifest from the first control plane, and returns the whole output. */
    final String importCluster(String... flags) {
        var command = Stream.of(
                "config",
                "import",
                "--host",
                cluster.address(1),
                "--ssh-user",
                "op",
                "--ssh-key",
                cluster.keyFile(),
                "--files",
                file("files").toString(),
                "--accept-new-host-keys");
        var output = lab.client(Stream.concat(command, Stream.of(flags)).toArray(String[]::new))
                .mustSucceed()
                .output();
        cluster.use(output.substring(output.indexOf("apiVersion: kubeone")).replaceAll("(?m)^warning: .*", ""));
        return output;
    }

    final String apply(String... flags) {
        return succeed(Stream.concat(Stream.of("apply", "-y"), Stream.of(flags)).toArray(String[]::new));
    }

    static Ended finish(Program client) {
        return client.await(LONGEST);
    }

    final Program retry() {
        lab.client("retry", cluster.name()).mustSucceed();
        return lab.startClient(List.of("watch", cluster.name()));
    }

    final void cancel() {
        lab.client("cancel", cluster.name()).mustSucceed();
        assertThat(lab.client("watch", cluster.name()).output()).contains("cancelled");
    }

    /** Runs a command to its end, and kills the worker when each of the steps has started. */
    final void killingAt(List<String> steps, String... arguments) {
        assertThat(data().killingAt(steps::contains, arguments)).hasSameElementsAs(steps);
    }

    final RestoredCluster data() {
        return new RestoredCluster(
                lab,
                cluster.manifest(),
                controlPlane(1),
                cluster.workers.stream().findFirst().orElse(""));
    }

    final HostFaults faults() {
        return new HostFaults(hosts);
    }

    /** Returns the control plane at this position in the manifest, counted from 1. */
    final String controlPlane(int number) {
        return cluster.controlPlanes.get(number - 1);
    }

    final String onFirst(String line) {
        return hosts.onHost(controlPlane(1), line);
    }

    final String kubectl(String arguments) {
        return cluster.kubectl(arguments).strip();
    }

    final void create(String objects) {
        kubectl("apply -f - <<'END'\n---\n" + objects + "\nEND\n");
    }

    /** Returns a file next to the manifest. Scenarios pass values on in files, so that each can be rerun alone. */
    final Path file(String name) {
        return lab.folder().resolve(name);
    }

    /** Runs a command in the manifest's directory. */
    final void shell(String line) {
        Program.run(Map.of(), "env", "-C", lab.folder().toString(), "bash", "-eo", "pipefail", "-c", line)
                .mustSucceed();
    }
}
