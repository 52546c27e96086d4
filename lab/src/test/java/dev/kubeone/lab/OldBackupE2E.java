package dev.kubeone.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.testing.Tier;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Restores early backups of one control plane and a worker node after ever more changes. Each test builds on the previous ones. */
@OnLabHosts
@Chained
@Tag(Tier.RECOVERY)
class OldBackupE2E {
    private static final String PKI = "/etc/kubernetes/pki/";
    private static final String TOKENS = PKI + "tokens.csv";
    private static final Pattern NAME = Pattern.compile("\\d{8}T\\d{6}Z-\\w{8}");

    private static LabCluster cluster;
    private static LabHosts hosts;
    private static RestoredCluster data;
    private static String manifest;
    private static String first;

    @BeforeAll
    static void hosts() {
        cluster = new LabCluster(1, 1, Map.of());
        hosts = cluster.hosts();
    }

    @AfterAll
    static void remove() {
        if (cluster != null) {
            cluster.close();
        }
    }

    /** The etcd image of this version has no etcdutl. */
    @BeforeEach
    void installAndBackUp() {
        cluster.once(() -> {
            onControlPlane("install -D -m 600 <(echo not-a-secret,robot,1) " + TOKENS);
            apply(hosts.manifest("aged").replace("1.34.3", "1.33.4") + RestoredCluster.ENCRYPTION
                    + "controlPlaneComponents: {apiServer: {flags: {token-auth-file: " + TOKENS + "}}}\n");
            assertThat(onControlPlane("ls /proc/$(pgrep -x etcd)/root/usr/local/bin")
                            .lines())
                    .containsExactly("etcd", "etcdctl");
            data.writeData();
            data.kubectl("create serviceaccount leaked");
            data.kubectl("-n kube-system get configmap kube-proxy -o yaml | sed 's/strictARP: false/strictARP: true/'"
                    + " | kubectl --kubeconfig /etc/kubernetes/admin.conf replace -f -");
            // Only the label itself marks a machine, not its name in some other field.
            data.kubectl(
                    "create -f - <<<'{\"apiVersion\": \"v1\", \"kind\": \"Node\", \"metadata\": {\"name\": \"replaced\","
                            + " \"annotations\": {\"note\": \"machine-controller/owned-by\"}}}'");
            first = nameIn(run("backup", "create", "--verify"));
            data.kubectl("delete node/replaced serviceaccount/leaked");
            data.kubectl("delete pods -A --force --field-selector spec.nodeName=replaced");
        });
    }

    @Test
    @Order(1)
    void afterNodesChangedAndARotationBeganOnAHostThatLacksSpaceAndAFile() {
        var range = podRange();
        data.kubectl("delete node " + hosts.worker(1));
        apply(manifest);
        assertThat(podRange()).isNotEqualTo(range);
        data.kubectl("label node " + hosts.worker(1) + " disk=ssd");
        run("rotate", "ca", "-y");
        data.diverge();
        onControlPlane(
                "rm " + TOKENS + " && mkdir -p /var/lib/etcd-kept && mount -t tmpfs -o size=50m none /var/lib/etcd-kept"
                        + " && cd /var/lib/etcd-kept && mkdir -p {2020010{1,2,3}T000000Z,1-mine}/member 20200104T000000.000Z/.kubeone-part");
        var processes = onControlPlane("pgrep -x 'etcd|kube-apiserver'");

        var parked = data.client("restore", "-y", first);

        assertThat(parked.output())
                .contains(
                        "/var/lib/etcd-kept has 50 MiB free",
                        "Nodes and pods are deleted: replaced",
                        hosts.worker(1) + " (disk)",
                        "serviceaccounts/default/leaked",
                        "keep their current CAs");
        assertThat(onControlPlane("pgrep -x 'etcd|kube-apiserver'")).isEqualTo(processes);
        assertThat(onControlPlane("ls /var/lib/etcd-kept").lines())
                .containsExactly("1-mine", "20200102T000000Z", "20200103T000000Z");
        onControlPlane("mount -o remount,size=1g /var/lib/etcd-kept");
        cluster.client("retry", "aged").mustSucceed();
        cluster.client("watch", "aged").mustSucceed();
        assertThat(podRange()).isEqualTo(range);
        assertThat(cluster.nodes()).hasSize(2);
        data.assertRestored();
        run("rotate", "ca", "--to", "drop", "-y");
    }

    @Test
    @Order(2)
    void afterAnUpgradeAnotherEndpointAndNewKeys() {
        apply(manifest.replace("1.33.4", "1.34.3"));
        var snapshot = nameIn(run("backup", "list")
                .lines()
                .filter(line -> line.contains("snapshot"))
                .collect(Collectors.joining()));
        var address = manifest.replaceFirst("(?s).*?publicAddress: (\\S+).*", "$1");
        apply(manifest.replaceFirst("  host: .*", "  host: " + address));
        run("rotate", "service-account-key", "--to", "drop", "-y");
        run("apply", "--rotate-encryption-key", "-y");
        var credentials = onControlPlane("cat " + PKI + "{ca.crt,sa.pub}");

        onControlPlane("mv " + PKI + "kubeone/encryption-until-* /root/");
        var refused = data.client("restore", "-y", snapshot);
        onControlPlane("mv /root/encryption-until-* " + PKI + "kubeone/");
        assertThat(refused.output()).contains("encrypted with secretbox:kubeone-1");
        assertThat(refused.code()).isEqualTo(21);
        onControlPlane("systemctl stop kubelet; pkill -KILL -x 'etcd|kube-apiserver'");
        assertThat(run("restore", "--dry-run", first)).contains("stays revoked", "that key is valid again");
        assertThat(run("restore", "-y", snapshot)).contains("that key is valid again");
        data.assertData(hosts.controlPlane(1));
        run("restore", "-y", first);

        assertThat(onControlPlane("cat " + PKI + "{ca.crt,sa.pub}")).isEqualTo(credentials);
        assertThat(data.kubectl("-n kube-system get configmap/kube-proxy daemonset/kube-proxy -o yaml"))
                .contains("strictARP: true", "server: https://" + address + ":6443", "kube-proxy:v1.34.3");
        data.assertRestored();
    }

    @Test
    @Order(3)
    void ontoNewHostsInTheMiddleOfARotation() {
        run("rotate", "ca", "-y");
        var files =
                "cd " + PKI + " && sha256sum ca.crt etcd/ca.crt tokens.csv kubeone/encryption* kubeone/rotation/state";
        var before = onControlPlane(files);
        run("start-reset", "-y");
        onControlPlane("rm -rf " + PKI);

        assertThat(run("restore", "--dry-run", first)).contains("CA was revoked", "service account key was revoked");
        run("restore", "-y", "latest");

        assertThat(onControlPlane(files)).isEqualTo(before);
        assertThat(data.kubectl("-n kube-system get configmap kube-proxy -o yaml"))
                .contains("strictARP: true");
        data.assertRestored();
        run("rotate", "ca", "-y");
        assertThat(cluster.workerOutput()).doesNotContain("PRIVATE KEY", RestoredCluster.SECRET);
    }

    private static void apply(String text) {
        manifest = text;
        data = new RestoredCluster(cluster, cluster.write("aged", text));
        run("apply", "-y");
    }

    private static String run(String... arguments) {
        return data.client(arguments).mustSucceed().output();
    }

    private static String onControlPlane(String line) {
        return hosts.onHost(hosts.controlPlane(1), line);
    }

    private static String podRange() {
        return data.kubectl("get node " + hosts.worker(1) + " -o 'jsonpath={.spec.podCIDR}'");
    }

    private static String nameIn(String output) {
        return NAME.matcher(output)
                .results()
                .findFirst()
                .orElseThrow(() -> new AssertionError("no backup in: " + output))
                .group();
    }
}
