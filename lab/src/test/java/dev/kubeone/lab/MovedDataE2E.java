package dev.kubeone.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.testing.Tier;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Adopts one kubeadm control plane whose etcd data was moved, and then changes etcd and the encryption keys. */
@OnLabHosts
@Tag(Tier.LIFECYCLE)
class MovedDataE2E {
    private static final int BLOCKED = 21;
    private static final int PARKED = 23;
    private static final String KEYS = "/etc/kubernetes/pki/kubeone/encryption";
    /** Takes the new directory, and a command to run while etcd is stopped. Leaves stale data in /var/lib/etcd. */
    private static final String MOVE = """
            set -e
            mv /etc/kubernetes/manifests/etcd.yaml /root/
            timeout 60 sh -c 'while pgrep -x etcd; do sleep 0.5; done'
            cp -a /var/lib/etcd %1$s
            %2$s
            sed -i 's| path: /var/lib/etcd.*| path: %1$s|' /root/etcd.yaml
            mv /root/etcd.yaml /etc/kubernetes/manifests/
            """;

    private LabCluster lab;
    private String version = "1.33.4";
    private String etcd = "";
    private String encryption = "";

    @Test
    void everyObjectStaysReadable() throws IOException {
        try (var started = new LabCluster(1, 1, Map.of())) {
            lab = started;
            new PlainCluster(lab.hosts(), 1).run("install", version);
            moveOffAMountPoint();
            moveOffADirectory();

            adopt();
            replaceKey();
            upgrade();

            var faults = new HostFaults(lab.hosts());
            faults.loseEtcdDisk(lab.hosts().controlPlane(1));
            faults.assertEtcdNeverServes(lab.hosts().controlPlane(1));
        }
    }

    /** Lab hosts mount a volume on /var/lib/etcd. */
    private void moveOffAMountPoint() throws IOException {
        restartEtcd(MOVE.formatted("/var/lib/etcd-restored", ""));
        onHost(ChangingCluster.KUBECTL + "create secret generic later --from-literal=word=since-the-move");

        assertThat(apply(BLOCKED, "--adopt"))
                .contains("EtcdDataDirectory", "its data in /var/lib/etcd-restored", "docs/guides/existing-hosts.md");
        var guide = Files.readString(Checkout.ROOT.resolve("docs/guides/existing-hosts.md"));
        restartEtcd(guide.replaceFirst("(?s).*```sh\n(data=.*?)```.*", "$1"));
        assertThat(lab.client("drift", "-m", manifest().toString()).output())
                .contains("not adopted yet")
                .doesNotContain("stores its data in");
    }

    private void moveOffADirectory() {
        restartEtcd(MOVE.formatted(
                "/var/lib/again", "umount /var/lib/etcd; cp -a /var/lib/etcd-stale /var/lib/etcd/member"));

        var refusal = apply(BLOCKED, "--adopt");
        assertThat(refusal).contains("EtcdDataDirectory", "its data in /var/lib/again");
        onHost(refusal.replaceFirst("(?s).*needs no restart: (.*?' /var/lib/etcd).*", "$1"));
    }

    private void restartEtcd(String script) {
        onHost(script);
        onHost("timeout 240 sh -c 'until pgrep -x etcd && " + ChangingCluster.KUBECTL
                + "get --raw /readyz; do sleep 1; done'");
    }

    private void adopt() {
        apply(0, "--adopt");
        etcd = "quotaBackendBytes: 4294967296";
        keys("a");
        apply(0);
        assertThat(onHost("pgrep -ax etcd")).contains("--quota-backend-bytes=4294967296");
    }

    private void replaceKey() {
        keys("b");
        assertParks("writes secrets with the secretbox key a");
        keys("a", "b");
        apply(0);
        assertThat(onHost("cat " + KEYS + "-until-*.yaml"))
                .contains(secret("a"))
                .doesNotContain(secret("b"));
        keys("b", "a");
        apply(0);
        keys("b");
        assertParks("etcd still stores secrets with the secretbox key a");
        onHost(ChangingCluster.KUBECTL + "get secrets -A -o json | " + ChangingCluster.KUBECTL + "replace -f -");
        apply(0);
        assertThat(onHost("cat " + KEYS + ".yaml")).doesNotContain(secret("a"));
        assertThat(lab.history("moved") + lab.workerOutput()).doesNotContain(secret("a"), secret("b"));
    }

    private void assertParks(String why) {
        var before = onHost("cat " + KEYS + ".yaml");
        assertThat(apply(PARKED)).contains(why);
        assertThat(onHost("cat " + KEYS + ".yaml")).isEqualTo(before);
        lab.client("cancel", "moved").mustSucceed();
        lab.client("watch", "moved");
    }

    private void upgrade() {
        version = "1.34.3";
        onHost(
                "mkdir -p /etc/kubernetes/tmp/kubeadm-backup-etcd-{before-v1.33.4,mine} && mount -t tmpfs -o size=50m none /etc/kubernetes/tmp");
        assertThat(apply(BLOCKED)).contains("EtcdCopySpace", "/etc/kubernetes/tmp has 50 MiB free");
        onHost("umount /etc/kubernetes/tmp");
        assertThat(apply(0)).contains("requires 3.5.32 or later");
        assertThat(onHost("ls /etc/kubernetes/tmp"))
                .contains("etcd-before-v1.34.3", "etcd-mine")
                .doesNotContain("v1.33.4");

        // The mirror has one patch version of etcd 3.6.
        onHost("ctr -n k8s.io images tag registry.k8s.io/etcd:3.6.{5,99}-0");
        etcd += ", version: 3.6.99";
        apply(0);
        etcd = "";
        apply(0);
        assertThat(onHost("cat /etc/kubernetes/manifests/etcd.yaml"))
                .contains("etcd:3.6.99-0")
                .doesNotContain("quota");
    }

    private void keys(String... names) {
        var keys = Stream.of(names)
                .map(name -> "{name: " + name + ", secret: " + secret(name) + "}")
                .toList();
        encryption = """
                features:
                  encryptionProviders:
                    enable: true
                    customEncryptionConfiguration: |
                      apiVersion: apiserver.config.k8s.io/v1
                      kind: EncryptionConfiguration
                      resources: [{resources: [secrets], providers: [{secretbox: {keys: %s}}, {identity: {}}]}]
                """.formatted(keys);
    }

    private static String secret(String name) {
        return Base64.getEncoder().encodeToString(name.repeat(32).getBytes(StandardCharsets.US_ASCII));
    }

    private Path manifest() {
        return lab.write(
                "moved",
                lab.hosts().manifest("moved").replace("1.34.3", version).replace("flannel: {}", "external: {}")
                        + "controlPlaneComponents: {etcd: {" + etcd + "}}\n" + encryption);
    }

    private String apply(int expected, String... flags) {
        var arguments = Stream.concat(Stream.of("apply", "-y", "-m", manifest().toString()), Stream.of(flags));
        try (var client = lab.startClient(arguments.toList())) {
            var ended = client.await(Duration.ofMinutes(20));
            assertThat(ended.code()).as(ended.output()).isEqualTo(expected);
            assertThat(onHost(ChangingCluster.KUBECTL + "get secret later -o jsonpath={.data.word} | base64 -d"))
                    .isEqualTo("since-the-move");
            return ended.output();
        }
    }

    private String onHost(String line) {
        return lab.hosts().onHost(lab.hosts().controlPlane(1), line);
    }
}
