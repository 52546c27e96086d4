package dev.kubeone.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.testing.Tier;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Everyday work on one cluster, its recovery from expired certificates, and its reset. */
@OnLabHosts.HighlyAvailable
@Chained
@Tag(Tier.HOSTS)
class RunningClusterE2E {

    /** Uses nslookup and ping because wget crashes in the lab's static busybox. */
    private static final String ASK_BY_NAME =
            "address=$(nslookup web.default.svc.cluster.local | sed -n \"s/^Address: //p\" | tail -n 1);"
                    + " ping -c 1 -W 20 $address";

    private static final String SERVED_NAMES =
            "openssl s_client -connect 127.0.0.1:6443 </dev/null 2>/dev/null | openssl x509 -noout -ext subjectAltName";

    private static final String OLD_CERTIFICATE = """
            set -e
            cd $(mktemp -d)
            pki=/etc/kubernetes/pki
            touch index.txt; echo 7001 >serial
            printf '%s\\n' '[ca]' 'default_ca = d' '[d]' 'database = index.txt' 'new_certs_dir = .' 'serial = serial' \\
              'default_md = sha256' 'policy = p' 'copy_extensions = copyall' '[p]' 'commonName = supplied' >ca.cnf
            openssl x509 -x509toreq -copy_extensions copyall -in $pki/front-proxy-client.crt \\
              -signkey $pki/front-proxy-client.key -out request
            openssl ca -batch -notext -config ca.cnf -cert $pki/front-proxy-ca.crt -keyfile $pki/front-proxy-ca.key -in request \\
              -startdate $(date -u -d '-300 days' +%y%m%d%H%M%SZ) -enddate $(date -u -d '2 hours' +%y%m%d%H%M%SZ) \\
              -out $pki/front-proxy-client.crt
            """;

    private static LabCluster cluster;
    private static Path manifest;

    @BeforeAll
    static void install() {
        cluster = new LabCluster(3, 1, Map.of());
        manifest = cluster.write(
                "quick",
                new ChangesByHand(cluster.hosts()).manifest("quick") + "addons: {addons: [{name: etcd-defrag}]}\n");
        cluster.install(manifest).mustSucceed();
    }

    @AfterAll
    static void remove() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    @Order(4)
    void aSecondRunReportsNothingToDo() {
        var before = cluster.hosts().journal(cluster.hosts().controlPlane(1)).lines();

        kubectl("wait --for=condition=Ready pods --all --all-namespaces --timeout=180s");

        assertThat(cluster.install(manifest).mustSucceed().output()).containsIgnoringCase("nothing to do");
        assertThat(cluster.hosts().journal(cluster.hosts().controlPlane(1)).lines())
                .isEqualTo(before);
    }

    @Test
    @Order(3)
    void podsOfTwoNodesTalkByNameAndCoreDnsOutlivesANode() {
        kubectl("run web " + on(cluster.hosts().worker(1)) + " -- httpd -f -h /etc");
        kubectl("expose pod web --port 80 --cluster-ip=None");
        kubectl("expose pod web --port 80 --name=front");
        kubectl("wait --for=condition=Ready --timeout=60s pod web");

        kubectl("run ask --restart=Never " + on(cluster.hosts().controlPlane(1)) + " -- sh -c '" + ASK_BY_NAME + "'");
        kubectl("wait --for=jsonpath={.status.phase}=Succeeded --timeout=60s pod ask");

        // The log comes from the kubelet, whose certificate the API server verifies.
        assertThat(kubectl("logs ask")).contains("1 packets received");
        assertThat(cluster.hosts()
                        .onHost(
                                cluster.hosts().controlPlane(1),
                                "curl -sS --max-time 20 http://"
                                        + kubectl("get service front -o jsonpath='{.spec.clusterIP}'") + "/hostname"))
                .startsWith("web");
        assertThat(kubectl("-n kube-system get pods -l k8s-app=kube-dns -o jsonpath='{.items[*].spec.nodeName}'")
                        .split(" "))
                .hasSize(2)
                .doesNotHaveDuplicates();
        kubectl("delete pod/ask pod/web service/web service/front --now");
    }

    @Test
    @Order(3)
    void etcdIsDefragmentedWhenItsJobRuns() {
        kubectl("-n kube-system create job defrag --from=cronjob/etcd-defrag");
        kubectl("-n kube-system wait --for=condition=Complete --timeout=60s job/defrag");

        assertThat(kubectl("-n kube-system logs job/defrag").lines())
                .hasSize(3)
                .allMatch(line -> line.startsWith("Finished defragmenting etcd member"));
        kubectl("-n kube-system delete job/defrag");
    }

    @Test
    @Order(3)
    void failsOverToAnotherApiServer() {
        var hosts = cluster.hosts();
        var rule = "INPUT -d 127.0.0.1 -p tcp --syn --dport 6443 -j REJECT";
        hosts.onHost(hosts.controlPlane(1), "iptables -I " + rule);
        try (var process = new InProcess("quick", cluster.folder());
                var api = process.api(process.manifest(hosts.manifest("quick")))) {
            assertThat(api.nodes().whyNotReady(hosts.worker(1))).isEmpty();
        } finally {
            hosts.onHost(hosts.controlPlane(1), "iptables -D " + rule);
        }
    }

    private static String kubectl(String arguments) {
        return cluster.hosts()
                .onHost(
                        cluster.hosts().controlPlane(1),
                        "kubectl --kubeconfig /etc/kubernetes/admin.conf " + arguments);
    }

    private static String on(String node) {
        return "--image=docker.io/library/busybox:1.35 --overrides='{\"spec\": {\"nodeName\": \"" + node + "\"}}'";
    }

    @Test
    @Order(4)
    void theKubeconfigReachesTheClientForItsOwnerAlone() throws Exception {
        var file = cluster.folder().resolve("kubeconfig");

        cluster.client("kubeconfig", "quick", "-o", file.toString()).mustSucceed();

        assertThat(Files.readString(file)).contains("client-key-data");
        assertThat(java.nio.file.attribute.PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
    }

    @Test
    @Order(4)
    void aNodeThatIsReadyAndForwardsNothingIsFoundByANewPod() {
        var worker = cluster.hosts().worker(1);
        cluster.hosts().onHost(worker, "iptables -I FORWARD -p udp -j REJECT");
        try {
            var found = cluster.client("drift", "quick");

            assertThat(found.code()).as(found.output()).isEqualTo(25);
            assertThat(found.output())
                    .contains("on " + worker + " a pod gets no response", "-A FORWARD -p udp -j REJECT");
            assertThat(kubectl("-n kube-system get pods,services -o name")).doesNotContain("kubeone-probe");
        } finally {
            cluster.hosts().onHost(worker, "iptables -D FORWARD -p udp -j REJECT");
        }
    }

    @Test
    @Order(6)
    void aScheduleRestoresALabel() {
        var hosts = cluster.hosts();
        var kubectl = "kubectl --kubeconfig /etc/kubernetes/admin.conf ";
        var label = kubectl + "get node " + hosts.worker(1) + " -o jsonpath={.metadata.labels.rack}";
        cluster.client("schedule", "create", "-m", manifest.toString(), "--every", "30s", "--fix", "labels")
                .mustSucceed();
        hosts.onHost(hosts.controlPlane(1), kubectl + "label node " + hosts.worker(1) + " --overwrite rack=c3");

        Awaitility.await("the label to come back")
                .atMost(Duration.ofSeconds(90))
                .pollInterval(Duration.ofSeconds(2))
                .until(() -> hosts.onHost(hosts.controlPlane(1), label).equals("a1"));

        assertThat(cluster.client("schedule", "list").mustSucceed().output()).contains("quick", "every 30s", "labels");
        cluster.client("schedule", "delete", "quick").mustSucceed();
        cluster.client("watch", "quick").mustSucceed();
    }

    @Test
    @Order(8)
    void aControlPlaneAndAWorkerLeaveAndComeBack() {
        var hosts = cluster.hosts();
        var text = text();
        var fewer = cluster.write(
                "fewer",
                without(without(text, hosts.controlPlane(3)), hosts.worker(1))
                        .replace("staticWorkers:\n  hosts:\n", ""));

        var told = cluster.client("apply", "-y", "-m", fewer.toString());
        assertThat(told.code()).as(told.output()).isEqualTo(25);
        assertThat(told.output())
                .contains("node " + hosts.controlPlane(3) + " matches no host in the manifest")
                .contains("--remove-hosts");
        assertThat(cluster.nodes()).hasSize(4);

        try (var probe = new ApiProbe(hosts, 2)) {
            var removed = cluster.client("apply", "-y", "--remove-hosts", "-m", fewer.toString())
                    .mustSucceed();
            System.out.println("two hosts left in " + removed.took().toSeconds() + " s; " + probe.summary());
            probe.assertNoneBad();
        }
        assertThat(cluster.nodes()).containsExactly(hosts.controlPlane(1) + " Ready", hosts.controlPlane(2) + " Ready");
        assertThat(new HostScan(hosts).findings(hosts.controlPlane(3))).isEmpty();
        assertThat(new HostScan(hosts).findings(hosts.worker(1))).isEmpty();
        cluster.client("drift", "quick").mustSucceed();

        cluster.client("apply", "-y", "-m", manifest.toString()).mustSucceed();
        assertThat(cluster.nodes()).hasSize(4).allMatch(node -> node.endsWith(" Ready"));
        cluster.client("drift", "quick").mustSucceed();
    }

    /** Returns the manifest with the entry for a host deleted. */
    private static String without(String manifest, String host) {
        var entry = Pattern.compile(
                " {4}- publicAddress: \\S+\\n {6}hostname: " + Pattern.quote(host) + "\\n(?: {6}.*\\n?)*");
        var shorter = entry.matcher(manifest).replaceFirst("");
        assertThat(shorter).as("the manifest without " + host).isNotEqualTo(manifest);
        return shorter;
    }

    /** Covers a certificate that expires in two hours, and a new alternative name for the API endpoint. */
    @Test
    @Order(9)
    void certificatesAreRenewedBeforeExpiryAndGetNewNames() {
        var hosts = cluster.hosts();
        hosts.onHost(hosts.controlPlane(2), OLD_CERTIFICATE);
        var more = cluster.write("more", text().replace("  port: 6443\n", """
                  port: 6443
                  alternativeNames: [api.example.test]
                """));

        var found = cluster.client("plan", "-m", more.toString()).output();
        assertThat(found).contains("certificates expire in ", "is not valid for api.example.test");
        try (var probe = new ApiProbe(hosts, 2)) {
            cluster.client("reconcile", "-y", "--fix", "certificates", "-m", more.toString())
                    .mustSucceed();
            probe.assertNoneBad();
        }

        for (var number = 1; number <= 3; number++) {
            assertThat(hosts.onHost(hosts.controlPlane(number), SERVED_NAMES)).contains("DNS:api.example.test");
        }
        assertThat(hosts.tryOnHost(
                                hosts.controlPlane(2),
                                "openssl x509 -noout -checkend 2592000 -in /etc/kubernetes/pki/front-proxy-client.crt")
                        .code())
                .isZero();
        assertThat(cluster.install(more).mustSucceed().output()).containsIgnoringCase("nothing to do");
    }

    /** The whole cluster is down: kubelets do not start, etcd members reject each other, and admin.conf is rejected. */
    @Test
    @Order(10)
    void recoversAClusterThatWasOffUntilAllCertificatesExpired() {
        new ExpiredCertificates(cluster.hosts()).everywhere(3, 1);

        var drift = cluster.client("drift", "-m", manifest.toString());
        assertThat(drift.code()).as(drift.output()).isEqualTo(25);
        assertThat(drift.output()).contains("certificates have expired", "the kubelet client certificate has expired");
        cluster.client("apply", "-y", "-m", manifest.toString()).mustSucceed();

        Awaitility.await("nodes to be Ready")
                .atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(cluster.nodes()).hasSize(4).allMatch(node -> node.endsWith(" Ready")));
    }

    /** The budget never allows an eviction, and a reset must not wait for it. */
    @Test
    @Order(11)
    void theClusterIsResetWithTheWorkerKilledAtEveryStep() {
        var commands = new RestoredCluster(cluster, manifest);
        kubectl("create deployment held --image=registry.k8s.io/pause:3.10.1 --replicas=2");
        kubectl("create poddisruptionbudget held --selector=app=held --min-available=2");
        kubectl("wait deployment/held --for=condition=Available --timeout=120s");

        assertThat(commands.killingAtEveryStep("start-reset")).contains("ResetHost");

        assertThat(cluster.hosts().names())
                .flatMap(new HostScan(cluster.hosts())::findings)
                .isEmpty();
        assertThat(commands.client("start-reset", "-y").mustSucceed().output()).contains("othing to do");
    }

    private static String text() {
        try {
            return Files.readString(manifest);
        } catch (IOException e) {
            throw new UncheckedIOException("reading the manifest", e);
        }
    }
}
