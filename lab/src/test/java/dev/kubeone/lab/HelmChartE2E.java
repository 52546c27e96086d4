package dev.kubeone.lab;

import static dev.kubeone.lab.ChangingCluster.KUBECTL;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.testing.Tier;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the workers' Helm chart in one cluster, and installs and upgrades a second cluster with those workers. Their image
 * and the client are both made from the plain archive.
 */
@OnLabHosts
@Tag(Tier.RELEASE)
class HelmChartE2E {
    private static final String FROM = "1.33.4";
    private static final String TO = "1.34.3";
    private static final String WORKERS = KUBECTL + "-n kubeone ";

    /** Builds the shipped Dockerfile on the lab's Debian with this machine's Java. */
    private static final String LOAD_IMAGE = """
            cd "$CHECKOUT"
            java_home=$(dirname "$(dirname "$(readlink -f "$(command -v java)")")")
            base=$(docker create lab/base:1 true)
            (cd "$java_home" && find -L bin/java conf lib release -type f | tar -ch -T - --transform 's,^,java/,') | docker cp - "$base:/opt"
            docker commit --change 'ENV JAVA_HOME=/opt/java' "$base" lab/java
            docker rm "$base"
            docker build -q -f deploy/Dockerfile.worker --build-arg BASE=lab/java -t lab/kubeone-worker:test .
            docker save lab/kubeone-worker:test | docker exec -i "$HOST" ctr -n k8s.io images import -
            docker rmi lab/kubeone-worker:test lab/java
            """;

    /** The commands of docs/guides/kubernetes.md, and a volume that the replicas share. */
    private static final String PREPARE = """
            set -e
            export KUBECONFIG=/etc/kubernetes/admin.conf
            kubectl create namespace kubeone
            kubectl label namespace kubeone pod-security.kubernetes.io/enforce=restricted
            kubectl -n kubeone create secret generic worker-key --from-file=/srv/keys
            kubectl -n kubeone create secret generic ssh --from-file=/srv/id_ed25519
            install -d -o 10001 /srv/snapshots
            kubectl create -f - <<'YAML'
            apiVersion: v1
            kind: PersistentVolume
            metadata: {name: snapshots}
            spec: {accessModes: [ReadWriteMany], capacity: {storage: 1Gi}, hostPath: {path: /srv/snapshots}}
            ---
            apiVersion: v1
            kind: PersistentVolumeClaim
            metadata: {name: snapshots, namespace: kubeone}
            spec: {accessModes: [ReadWriteMany], resources: {requests: {storage: 1Gi}}}
            YAML
            """;

    private static final String RELEASE = """
            helmReleases:
              - chart: %s
                namespace: kubeone
                values:
                  - inline:
                      image: {repository: lab/kubeone-worker, tag: test}
                      temporal: {address: "%s"}
                      workerKeySecret: worker-key
                      sshSecret: ssh
                      allowedSigners: ["%s"]
                      snapshots: {existingClaim: snapshots}
                      tolerations: [{operator: Exists}]
            """;

    @TempDir
    private Path directory;

    private String server;
    private Path unpacked;

    @Test
    void replicasInstallAClusterWhileTheyAreReplacedShareItsBackupsAndUpgradeIt() throws IOException {
        unpacked = Checkout.unpackArchive(directory.resolve("unpacked"));
        try (var home = new LabCluster(1, 0, Map.of());
                var managed = LabHosts.second(1, 0)) {
            var hosts = home.hosts();
            var host = hosts.controlPlane(1);
            var text = managed.manifest("managed");
            var sshKey = field(text, "sshPrivateKeyFile");
            var wanted = text.replace(sshKey, "/ssh/id_ed25519");
            var manifest = home.write("managed", wanted.replace(TO, FROM)).toString();
            deployWorkers(home, sshKey);

            try (var install = start("apply", "-y", "-m", manifest)) {
                UpgradedCluster.await(
                        install, "kubeadm init", () -> managed.runsSoon(managed.controlPlane(1), "kubeadm"));
                replaceWorkers(hosts);
                install.await(Duration.ofMinutes(8)).mustSucceed();
            }

            assertThat(managed.onHost(managed.controlPlane(1), KUBECTL + "get nodes --no-headers"))
                    .contains(" Ready ", " v" + FROM);
            client("backup", "create", "-m", manifest);
            var backup = hosts.onHost(
                            host, "basename $(ls /srv/snapshots/kubeone/_backups/managed/*.age | tail -n 1) .tar.age")
                    .strip();
            replaceWorkers(hosts);
            assertThat(client("backup", "list", "managed")).contains(backup);
            assertThat(client("apply", "-y", "-m", manifest)).containsIgnoringCase("nothing to do");

            try (var upgrade =
                    start("apply", "-y", "-m", home.write("managed", wanted).toString())) {
                upgrade.await(Duration.ofMinutes(8)).mustSucceed();
            }

            assertThat(managed.onHost(managed.controlPlane(1), KUBECTL + "get nodes --no-headers"))
                    .contains(" Ready ", " v" + TO);
            assertThat(managed.onHost(managed.controlPlane(1), KUBECTL + "version"))
                    .contains("Server Version: v" + TO);
            assertThat(hosts.onHost(host, WORKERS + "get pods --no-headers | awk '{print $2, $3, $4}'")
                            .lines())
                    .as("ready, status and restarts")
                    .containsExactly("1/1 Running 0", "1/1 Running 0");
        }
    }

    private void deployWorkers(LabCluster home, String sshKey) {
        var hosts = home.hosts();
        var host = hosts.controlPlane(1);
        var manifest = hosts.manifest("home");
        server = field(manifest, "publicAddress") + ":7233";
        home.install(home.write("home", manifest)).mustSucceed();

        var keys = directory.resolve("keys").toString();
        Program.run(Map.of(), Checkout.WORKER.toString(), "--generate-key", keys)
                .mustSucceed();
        Map.of(keys, "/srv/keys", sshKey, "/srv/id_ed25519", Checkout.temporal().toString(), "/usr/local/bin/temporal")
                .forEach((from, to) -> Program.run(Map.of(), "docker", "cp", "-L", from, host + ":" + to)
                        .mustSucceed());
        Program.run(
                        Map.of("CHECKOUT", Checkout.ROOT.toString(), "HOST", host),
                        "bash",
                        "-eo",
                        "pipefail",
                        "-c",
                        LOAD_IMAGE)
                .mustSucceed();
        hosts.onHost(host, "systemd-run --quiet temporal server start-dev --headless --ip 0.0.0.0");
        hosts.onHost(host, PREPARE);

        var release = RELEASE.formatted(
                Checkout.ROOT.resolve("deploy/chart/kubeone-worker"),
                server,
                client("key").strip());
        home.client("apply", "-y", "-m", home.write("home", manifest + release).toString())
                .mustSucceed();
        awaitWorkers(hosts);
    }

    private static void replaceWorkers(LabHosts hosts) {
        hosts.onHost(hosts.controlPlane(1), WORKERS + "delete pods --all");
        awaitWorkers(hosts);
    }

    private static void awaitWorkers(LabHosts hosts) {
        hosts.onHost(
                hosts.controlPlane(1),
                WORKERS + "wait deployment/kubeone-worker --for=jsonpath='{.status.readyReplicas}'=2 --timeout=3m || { "
                        + WORKERS + "get events; " + WORKERS + "logs deployment/kubeone-worker; exit 1; }");
    }

    private static String field(String manifest, String name) {
        return manifest.replaceFirst("(?s).*?" + name + ": (\\S+).*", "$1");
    }

    private String client(String... arguments) {
        try (var client = start(arguments)) {
            return client.await(Duration.ofMinutes(5)).mustSucceed().output();
        }
    }

    private Program start(String... arguments) {
        var command =
                new ArrayList<>(List.of(unpacked.resolve("bin/kubeone-client").toString()));
        command.addAll(List.of(arguments));
        var home = directory.toString();
        return Program.start(
                Map.of("TEMPORAL_ADDRESS", server, "XDG_STATE_HOME", home, "XDG_CONFIG_HOME", home), command);
    }
}
