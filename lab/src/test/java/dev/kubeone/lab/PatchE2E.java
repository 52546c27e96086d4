package dev.kubeone.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.testing.Tier;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

/** Patches and reboots three control planes behind a virtual IP and two workers. */
@OnLabHosts.HighlyAvailable
@Isolated("it measures availability")
@Chained
@Tag(Tier.LIFECYCLE)
class PatchE2E {
    private static final String NAME = "prod";
    private static final int PARKED = FailureKind.WAITING_FOR_DECISION.exitCode();
    private static final String SETTINGS = PlantedSecrets.MANIFEST + """
            hooks:
              beforeDrain:
                - name: record
                  script: |
                    test ! -e /var/tmp/refuse || { echo "a migration is running on $KUBEONE_NODE"; exit 3; }
                    echo "$KUBEONE_OPERATION $KUBEONE_HOOK $KUBEONE_NODE" >>/var/tmp/hooks
              afterUncordon:
                - name: record
                  intervalSeconds: 1
                  script: |
                    echo "$KUBEONE_OPERATION $KUBEONE_HOOK $KUBEONE_NODE" >>/var/tmp/hooks
                    test "$(wc -l </var/tmp/hooks)" -ge 3 || exit 75
            """;

    private static LabCluster lab;
    private static LabHosts hosts;
    private static ChangingCluster cluster;

    @BeforeAll
    static void install() {
        lab = new LabCluster(3, 2, PlantedSecrets.ENVIRONMENT);
        hosts = lab.hosts();
        hosts.addDistributionSource();
        cluster = new ChangingCluster(lab, NAME, hosts.manifest(NAME), SETTINGS);
        cluster.controlPlanes.addAll(hosts.names().subList(0, 3));
        cluster.workers.addAll(hosts.names().subList(3, 5));
        cluster.endpoint("virtualIP: " + cluster.address(9));
        cluster.apply().mustSucceed();
        cluster.writeData();
        for (var host : hosts.names()) {
            UpdateSource.on(hosts, host)
                    .installed("libexample", "linux-image-example")
                    .offer("libexample", 2);
            // The lab's distribution has newer packages than its host image.
            hosts.onHost(host, """
                    rm /etc/apt/sources.list.d/distribution.list
                    touch /var/tmp/boots
                    printf '%s\\n' 'w+! /var/tmp/boots - - - - x' >/etc/tmpfiles.d/boots.conf
                    """);
        }
    }

    @AfterAll
    static void remove() {
        if (lab != null) {
            lab.close();
        }
    }

    @Test
    @Order(1)
    @Timeout(value = 40, unit = TimeUnit.MINUTES)
    void anUpdateIsRolledOutWithoutAFailedRequestAlthoughTheWorkerIsKilled() throws Exception {
        try (var ledger = new WriteLedger();
                var probe = new ApiProbe(hosts, 10);
                var workload = new GuardedWorkload(hosts, probe);
                var client = lab.startClient(withManifest("patch", "-y"))) {
            ledger.follow(
                    ApiProbe.adminTls(hosts, hosts.controlPlane(1)),
                    cluster.controlPlanes.stream().map(cluster::addressOf).toList());
            var second = hosts.controlPlane(2);
            UpgradedCluster.await(
                    client,
                    "the reboot of " + second,
                    () -> hosts.soon(second, "test -e /var/lib/kubeone/reboot && ! pgrep -x etcd"));
            lab.killWorker();
            UpgradedCluster.await(client, "its boot", () -> hosts.soon(second, "test -s /var/tmp/boots"));
            lab.startWorker();

            System.out.println(
                    client.await(Duration.ofMinutes(30)).mustSucceed().output());
            System.out.println(
                    probe.summary() + "; no write for " + probe.longestGap().toMillis() + " ms");
            assertThat(probe.failed()).isEmpty();
            assertThat(workload.looks()).isPositive();
            assertThat(workload.breaches()).isEmpty();
            ledger.assertComplete("the patch");
        }
        for (var host : hosts.names()) {
            assertThat(boots(host)).as(host).isOne();
            assertThat(UpdateSource.on(hosts, host).version("libexample")).isEqualTo("2");
            assertThat(hosts.onHost(host, "cat /var/tmp/hooks").lines())
                    .containsExactly(
                            "patch beforeDrain " + host, "patch afterUncordon " + host, "patch afterUncordon " + host);
        }
        cluster.assertHealthy();
        assertThat(client("patch", "-y").mustSucceed().output()).contains("Nothing to do");
    }

    @Test
    @Order(2)
    void aFullBootAFailingHookAndAFailingPackageEachStopUntilTheyAreFixed() {
        var host = hosts.worker(1);
        UpdateSource.on(hosts, host)
                .offer(
                        "updates",
                        "linux-image-example",
                        2,
                        "",
                        "test -e /var/tmp/fixed || { echo dkms could not build zfs; exit 1; }");
        hosts.onHost(host, "touch /var/tmp/refuse; mount -t tmpfs -o size=4m full /boot");

        assertParked(client("patch", "-y"), "/boot has 4 MB free", host + "/FetchUpdates");
        assertThat(cluster.kubectl("get nodes")).doesNotContain("SchedulingDisabled");
        hosts.onHost(host, "umount /boot");
        assertParked(
                retry(), "exited with code 3: a migration is running on " + host, host + "/RunHook/beforeDrain/record");
        hosts.onHost(host, "rm /var/tmp/refuse");
        assertParked(retry(), "dkms could not build zfs", host + "/InstallUpdates");
        hosts.onHost(host, "touch /var/tmp/fixed");
        retry().mustSucceed();

        assertThat(hosts.onHost(host, "dpkg --audit")).isEmpty();
        assertThat(boots(host)).as("the package needs no reboot").isOne();
        assertThat(hosts.onHost(hosts.worker(2), "cat /var/tmp/hooks").lines())
                .as("it had nothing to install")
                .hasSize(3);
    }

    @Test
    @Order(3)
    void aCanceledRunListsItsHooksAndTheNextOneRunsThem() {
        var host = hosts.worker(2);
        cluster.kubectl("""
                apply -f - <<'END'
                {apiVersion: batch/v1, kind: CronJob, metadata: {name: storage}, spec: {suspend: true, schedule: "@yearly",
                  jobTemplate: {spec: {template: {spec: {nodeName: %s, restartPolicy: OnFailure,
                    volumes: [{name: flags, hostPath: {path: /var/tmp}}],
                    containers: [{name: check, image: "docker.io/library/busybox:1.35", volumeMounts: [{name: flags, mountPath: /flags}],
                      command: [sh, -c, 'echo $KUBEONE_NODE >>/flags/asked; test -e /flags/healthy || exit 75']}]}}}}}}
                END
                """.formatted(hosts.worker(1)));
        cluster.settings(SETTINGS + "  beforeUncordon: [{name: storage, fromCronJob: storage, intervalSeconds: 2}]\n");
        hosts.onHost(host, UpdateSource.NEEDS_REBOOT);
        assertThat(shown(client("status"))).contains("Reboot required: " + host + " ");

        try (var client = lab.startClient(withManifest("reboot", "--if-required", "-y"))) {
            UpgradedCluster.await(
                    client,
                    "the second Job",
                    () -> hosts.soon(hosts.worker(1), "test $(grep -c " + host + " /var/tmp/asked) -ge 2"));
            lab.client("cancel", NAME).mustSucceed();
            assertThat(shown(client.await(Duration.ofMinutes(2))))
                    .contains(
                            "These hooks have not run",
                            host + ": run beforeUncordon hook storage",
                            host + ": run afterUncordon hook record");
        }
        assertThat(cluster.kubectl("get node " + host)).contains("SchedulingDisabled");

        hosts.onHost(hosts.worker(1), "touch /var/tmp/healthy");
        assertThat(client("reboot", "--if-required", "-y").mustSucceed().output())
                .contains("run beforeUncordon hook storage");
        assertThat(hosts.names().stream().map(PatchE2E::boots)).containsExactly(1, 1, 1, 1, 2);
        cluster.assertMembers();
    }

    @Test
    @Order(4)
    void aControlPlaneThatDoesNotReturnStopsTheRun() {
        var host = hosts.controlPlane(3);
        cluster.settings(SETTINGS + "upgrade: {rebootMinutes: 1}\n");
        Program.run(Map.of(), "docker", "update", "--restart=no", host).mustSucceed();

        assertParked(
                client("reboot", "-y", "--hosts", host + "," + hosts.worker(1)),
                "has not returned from its reboot within 1 minute",
                host + "/RebootHost");

        assertThat(boots(hosts.worker(1))).isOne();
    }

    @Test
    @Order(5)
    void aSupportBundleNeedsNeitherTheApiNorAllHostsAndHasNoSecret() throws IOException {
        var first = hosts.controlPlane(1);
        var key = hosts.onHost(first, "cat /etc/kubernetes/pki/ca.key").lines().toList();
        hosts.onHost(first, """
                systemd-run --wait --unit=api-endpoint-planted sh -c 'cat /etc/kubernetes/pki/ca.key
                  echo login with %s failed; echo joining with abcdef.0123456789abcdef
                  echo GET https://me:mark3r-url@example.com; echo password=mark3r-unknown'
                """.formatted(PlantedSecrets.MARKER));
        var running = cluster.controlPlanes.subList(0, 2);
        running.forEach(host -> hosts.onHost(host, "systemctl stop kubelet; pkill -9 -x kube-apiserver"));
        var archive = lab.folder().resolve("bundle.zip");

        shown(client("support-bundle", "--file", archive.toString()).mustSucceed());

        running.forEach(host -> hosts.onHost(host, "systemctl start kubelet"));
        var files = new TreeMap<String, String>();
        try (var zip = new ZipFile(archive.toFile())) {
            for (var entry : Collections.list(zip.entries())) {
                files.put(
                        entry.getName(), new String(zip.getInputStream(entry).readAllBytes(), StandardCharsets.UTF_8));
            }
        }
        assertThat(files)
                .containsKeys(
                        "plan.json",
                        "runs.json",
                        "findings.json",
                        "health.json",
                        "etcd.json",
                        "hosts/" + first + "/etcd.log");
        assertThat(files.get("run.json")).contains("PARKED");
        assertThat(files.get("steps/" + hosts.controlPlane(3) + "-RebootHost.log"))
                .contains("has not returned");
        assertThat(files.get("missing.txt")).contains("hosts/" + hosts.controlPlane(3) + "/: ");
        assertThat(files.get("hosts/" + first + "/endpoint.log")).contains("login with [redacted] failed");
        files.forEach((name, text) -> assertThat(
                        Stream.of("mark3r", "0123456789abcdef", key.get(1), key.get(key.size() - 2), "/var/tmp/refuse")
                                .filter(text::contains))
                .as(name)
                .isEmpty());
    }

    @Test
    @Order(6)
    void aRetryContinuesWithoutASecondReboot() {
        hosts.lab("start", hosts.controlPlane(3));

        retry().mustSucceed();

        assertThat(hosts.names().stream().map(PatchE2E::boots)).containsExactly(1, 1, 2, 2, 2);
        cluster.assertHealthy();
    }

    private static void assertParked(Program.Ended ended, String cause, String step) {
        assertThat(shown(ended)).contains(cause, "kubeone-client retry " + NAME + " --step " + step);
        assertThat(ended.code()).isEqualTo(PARKED);
    }

    private static Program.Ended retry() {
        lab.client("retry", NAME).mustSucceed();
        return lab.client("watch", NAME);
    }

    private static int boots(String host) {
        return hosts.onHost(host, "cat /var/tmp/boots").strip().length();
    }

    private static String shown(Program.Ended ended) {
        System.out.println(ended.output());
        return ended.output();
    }

    private static Program.Ended client(String... arguments) {
        return lab.client(withManifest(arguments).toArray(String[]::new));
    }

    private static List<String> withManifest(String... arguments) {
        return Stream.concat(
                        Stream.of(arguments), Stream.of("-m", cluster.manifest().toString()))
                .toList();
    }
}
