package dev.kubeone.lab.chain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.lab.LabCluster;
import dev.kubeone.lab.LocalClient;
import dev.kubeone.lab.Program;
import dev.kubeone.lab.UpgradedCluster;
import dev.kubeone.model.record.RunLock;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/** Two local modes that share only the manifest and the SSH key exclude each other, and one finishes what the other has begun. */
final class ShareWithColleague extends Scenario {
    private static final int LOCKED = 22;
    private static final String LOCK = "/var/lib/kubeone/run-lock";
    private static final String SLOW_TO_STOP = """
            {apiVersion: apps/v1, kind: Deployment, metadata: {name: slow}, spec: {selector: {matchLabels: {app: slow}},
              template: {metadata: {labels: {app: slow}}, spec: {nodeSelector: {kubernetes.io/hostname: %s}, containers: [
                {name: pause, image: "registry.k8s.io/pause:3.10.1", lifecycle: {preStop: {sleep: {seconds: 25}}}}]}}}}
            """;
    private static final String AWAITS_LABEL = """
            {apiVersion: apps/v1, kind: Deployment, metadata: {name: billing}, spec: {selector: {matchLabels: {app: billing}},
              template: {metadata: {labels: {app: billing}}, spec: {nodeSelector: {billing: open}, containers: [
                {name: pause, image: "registry.k8s.io/pause:3.10.1"}]}}}}
            """;

    @Override
    void run() throws IOException {
        try (var first = machine("ci-runner");
                var second = machine("laptop")) {
            refuseDuringDrain(first, second);
            refuseDuringHelmStep(first, second);
            first.vanish();
            takeOver(second);
            returnTooLate(first);
        }
        assertThat(shown(0, "status")).contains("healthy");
    }

    private LocalClient machine(String name) throws IOException {
        var directory = Files.createTempDirectory(lab.folder(), name);
        return new LocalClient(
                directory,
                Map.of(
                        "HOSTNAME",
                        name,
                        "KUBEONE_KNOWN_HOSTS",
                        directory.resolve("known_hosts").toString()));
    }

    private void refuseDuringDrain(LocalClient first, LocalClient second) {
        var worker = hosts.worker(1);
        create(SLOW_TO_STOP.formatted(worker));
        kubectl("rollout status deployment/slow --timeout=90s");
        on(second, 0, "apply", "-y", "--accept-new-host-keys");

        try (var reboot = first.start(withManifest("reboot", "-y", "--hosts", worker, "--accept-new-host-keys"))) {
            awaitStep(reboot, "drain the node");
            assertThat(on(second, LOCKED, "reboot", "-y", "--hosts", controlPlane(3)))
                    .contains(
                            "locked by another run: reboot, started by root@ci-runner at ",
                            "worker on ",
                            "at step " + worker + ": drain the node");
            assertThat(kubectl("get nodes").split("SchedulingDisabled", -1)).hasSize(2);
            kubectl("delete deployment/slow");
            finish(reboot).mustSucceed();
        }
    }

    private void refuseDuringHelmStep(LocalClient first, LocalClient second) {
        LabCluster.write(file("billing/Chart.yaml"), "{apiVersion: v2, name: billing, version: 1.0.0}");
        LabCluster.write(file("billing/templates/deployment.yaml"), "---\n" + AWAITS_LABEL);
        cluster.change(
                "helmReleases: [{chart: ./billing, releaseName: billing, namespace: default, wait: true, timeout: 10m}]");
        on(second, 2, "plan", "--detailed-exitcode");

        try (var apply = first.start(withManifest("apply", "-y"))) {
            awaitStep(apply, "Helm release");
            assertThat(on(second, LOCKED, "apply", "-y")).contains("apply, started by root@ci-runner", "Helm release");
            assertThat(second.client(withManifest("kubeconfig")).mustSucceed().output())
                    .contains("client-key-data");
        }
    }

    private void takeOver(LocalClient second) {
        kubectl("label node " + hosts.worker(1) + " billing=open");
        on(second, LOCKED, "apply", "-y");
        var silence = RunLock.SILENCE.toSeconds();
        Awaitility.await("the lock's silence")
                .atMost(RunLock.SILENCE.plusMinutes(1))
                .pollInterval(Duration.ofSeconds(2))
                .until(() -> cluster.controlPlanes.stream()
                        .allMatch(host ->
                                hosts.soon(host, "(($(date +%s) - $(stat -c %Y " + LOCK + ") >= " + silence + "))")));

        assertThat(on(second, 0, "apply", "-y"))
                .contains("this run takes over the lock", "last applied by root@ci-runner");
        assertThat(kubectl("get secrets -l owner=helm,name=billing,status=deployed -o name")
                        .lines())
                .hasSize(1);
        on(second, 0, "plan", "--detailed-exitcode");
    }

    private void returnTooLate(LocalClient first) {
        var before = state();
        first.client("local", "start").mustSucceed();
        var watched = first.client("watch", cluster.name()).mustExit(LOCKED).output();
        System.out.println("ci-runner$ kubeone-client watch\n" + watched);

        assertThat(watched).contains("another run took it over: apply, started by root@laptop");
        assertThat(state()).isEqualTo(before);
    }

    private List<String> state() {
        return Stream.concat(
                        Stream.of(kubectl("get secrets -l owner=helm -o yaml")),
                        cluster.all().stream()
                                .map(host -> hosts.onHost(
                                        host,
                                        "cd /var/lib/kubeone; cat journal; cat cluster.json run-lock 2>&1 || true")))
                .toList();
    }

    private void awaitStep(Program client, String title) {
        UpgradedCluster.await(client, title, () -> hosts.soon(controlPlane(1), "grep -q '" + title + "' " + LOCK));
    }

    /** Also prints the output, from which the guide quotes. */
    private String on(LocalClient machine, int exitCode, String... arguments) {
        var output = machine.client(withManifest(arguments)).mustExit(exitCode).output();
        System.out.println(
                machine.more().get("HOSTNAME") + "$ kubeone-client " + String.join(" ", arguments) + "\n" + output);
        return output;
    }

    private String[] withManifest(String... arguments) {
        return Stream.concat(
                        Stream.of(arguments), Stream.of("-m", cluster.manifest().toString()))
                .toArray(String[]::new);
    }
}
