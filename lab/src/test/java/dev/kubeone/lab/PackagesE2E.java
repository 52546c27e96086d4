package dev.kubeone.lab;

import static dev.kubeone.lab.ChangingCluster.KUBECTL;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Builds the release from a clone of the last commit. A lab host without Java then uses the Debian package and the bundled
 * archive to install and upgrade a cluster on another host.
 */
@OnLabHosts
@Tag(Tier.RELEASE)
class PackagesE2E {
    private static final String BUILD = """
            git clone -q "$1" "$2" && cd "$2"
            ./mvnw -q -B -Prelease -Dquick -Dimage.base="$3" package
            """;

    /** The commands of docs/getting-started/packages.md. */
    private static final String START_SERVICE = """
            set -e
            systemd-run --quiet temporal server start-dev --headless
            apt-get -qq -y install /srv/release/kubeone-temporal_*.deb
            kubeone-client key >>/etc/kubeone/allowed_signers
            install -o kubeone -m 600 /srv/key /etc/kubeone/id_ed25519
            echo TEMPORAL_ADDRESS=127.0.0.1:7233 >>/etc/kubeone/worker.env
            systemctl enable --now kubeone-worker
            """;

    private static final String WORKER = "systemctl show --property MainPID --value kubeone-worker";

    @TempDir
    private static Path directory;

    private static Path release;

    @BeforeAll
    static void build() {
        Program.run(Map.of(), Checkout.ROOT.resolve("lab/compose/stand-ins.sh").toString())
                .mustSucceed();
        release = build("first", "lab/compose-java");
    }

    private static Path build(String name, String imageBase) {
        var clone = directory.resolve(name);
        shell(BUILD, Checkout.ROOT.toString(), clone.toString(), imageBase);
        return clone.resolve("target/release");
    }

    @Test
    void aBuildInAnotherDirectoryHasTheSameChecksums() throws IOException {
        var again = Files.readAllLines(build("second", "none").resolve("SHA256SUMS"));

        assertThat(again).hasSize(3).isSubsetOf(Files.readAllLines(release.resolve("SHA256SUMS")));
        assertThat(shell("cd \"$1\" && sha256sum -c SHA256SUMS", release.toString()))
                .hasLineCount(4);
    }

    @Test
    void theImageHasTheProductAndItsNotices() {
        var output = shell("""
                image=$(docker load -q -i "$1"/kubeone-worker-*-image.tar.gz | sed 's/^Loaded image: //')
                docker run --rm --network none --entrypoint sh "$image" -ec \\
                  'cd /opt/kubeone; cat LICENSE NOTICE bom.cdx.json; HOME= bin/kubeone-client version'
                docker rmi "$image"
                """, release.toString());

        assertThat(output).contains("Apache License", "projectcalico/calico", "temporal-sdk", "kubeone-client ");
    }

    @Test
    void theDebianPackageInstallsAndUpgradesAClusterAndKeepsItsStateWhenItIsReinstalledAndRemoved() {
        try (var hosts = new LabHosts(1, 1)) {
            var operator = prepare(hosts, "/etc/kubeone/id_ed25519");
            hosts.onHost(operator, START_SERVICE);

            assertInstallsAndUpgrades(hosts, "TEMPORAL_ADDRESS=127.0.0.1:7233 kubeone-client");

            var before = hosts.onHost(operator, WORKER);
            hosts.onHost(operator, "dpkg -i /srv/release/*.deb && systemctl is-active kubeone-worker");
            assertThat(hosts.onHost(operator, WORKER)).isNotEqualTo(before);
            assertThat(hosts.onHost(operator, "dpkg -L kubeone-temporal"))
                    .contains("man1/kubeone-client.1.gz", "completions/kubeone-client", "NOTICE", "bom.cdx.json");
            hosts.onHost(operator, "dpkg --purge kubeone-temporal");
            assertThat(hosts.onHost(operator, WORKER).strip()).isEqualTo("0");
            hosts.onHost(operator, "test -s /var/lib/kubeone-worker/worker-key.json && test ! -e /opt/kubeone");
        }
    }

    @Test
    void theBundledArchiveInstallsAndUpgradesAClusterInLocalMode() {
        try (var hosts = new LabHosts(1, 1)) {
            var operator = prepare(hosts, "/srv/key");
            hosts.onHost(operator, "tar -C /opt -xzf /srv/release/kubeone-*-linux-*.tar.gz");

            assertInstallsAndUpgrades(hosts, "/opt/kubeone-*/bin/kubeone-client");
        }
    }

    /** Copies the packages, Temporal, the SSH key and a manifest to the worker host, which is not part of the cluster. */
    private static String prepare(LabHosts hosts, String keyOnHost) {
        var operator = hosts.worker(1);
        assertThat(hosts.tryOnHost(operator, "command -v java").code()).isEqualTo(1);
        var manifest = hosts.manifest("packaged").replaceAll("(?s)staticWorkers:.*", "");
        var key = manifest.replaceAll("(?s).*sshPrivateKeyFile: (\\S+).*", "$1");
        var file = LabCluster.write(directory.resolve("kubeone.yaml"), manifest.replace(key, keyOnHost));
        Map.of(
                        release.toString(),
                        "/srv/release",
                        Checkout.temporal().toString(),
                        "/usr/local/bin/temporal",
                        key,
                        "/srv/key",
                        file.toString(),
                        "/srv/kubeone.yaml")
                .forEach((from, to) -> Program.run(Map.of(), "docker", "cp", "-L", from, operator + ":" + to)
                        .mustSucceed());
        return operator;
    }

    private static void assertInstallsAndUpgrades(LabHosts hosts, String client) {
        for (var version : List.of("1.33.4", "1.34.3")) {
            hosts.onHost(hosts.worker(1), "sed -i 's/kubernetes: .*/kubernetes: " + version + "/' /srv/kubeone.yaml");

            hosts.onHost(hosts.worker(1), client + " apply -y -m /srv/kubeone.yaml");

            assertThat(hosts.onHost(hosts.controlPlane(1), KUBECTL + "get nodes --no-headers"))
                    .hasLineCount(1)
                    .contains(" Ready ", " v" + version);
            assertThat(hosts.onHost(hosts.controlPlane(1), KUBECTL + "version"))
                    .contains("Server Version: v" + version);
        }
    }

    private static String shell(String script, String... arguments) {
        var command = new ArrayList<>(List.of("bash", "-ec", script, "bash"));
        command.addAll(List.of(arguments));
        return Program.run(Map.of(), command.toArray(String[]::new))
                .mustSucceed()
                .output();
    }
}
