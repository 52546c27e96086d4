package dev.kubeone.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.testing.Tier;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Customizes a running cluster, and operates it with a worker down and with things that its users added. */
@OnLabHosts
@Tag(Tier.HOSTS)
@TestMethodOrder(OrderAnnotation.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class LivedInClusterE2E {
    private static final int DONE_IN_PART = 20;
    private static final int BLOCKED = 21;
    private static final int DRIFT = 25;

    private static final String SETTINGS = """
            journald: {systemMaxUse: 1G}
            kubeletConfig: {kubeReserved: {cpu: 100m}, extraConfig: {%s}}
            controlPlaneComponents:
              apiServer:
                flags: {audit-policy-file: /etc/audit/policy.yaml, audit-log-path: "-"}
                extraArgs:
                  - {name: service-account-issuer, value: "https://kubernetes.default.svc.cluster.local"}
                  - {name: service-account-issuer, value: "https://accounts.example.com"}
                extraVolumes: [{name: audit, hostPath: /etc/audit, mountPath: /etc/audit, readOnly: true}]
              etcd:
                extraVolumes: [{name: extra, hostPath: /srv/etcd, mountPath: /srv/etcd, pathType: DirectoryOrCreate}]
              scheduler:
                extraEnvs: [{name: GOGC, value: "%s"}]
            files:
              - {path: /etc/audit/policy.yaml, hosts: [controlPlane], content: "apiVersion: audit.k8s.io/v1\\nkind: Policy\\nrules: [{level: %s}]"}
              - {path: /etc/containerd/conf.d/debug.toml, content: "%s"}
            """;

    private static final String DROP_IN = "version = 3\\n[debug]\\nlevel = 'warn'\\n";

    private LabCluster lab;
    private LabHosts hosts;
    private ChangingCluster cluster;
    private String first;

    @BeforeAll
    void install() {
        lab = new LabCluster(1, 2, Map.of());
        hosts = lab.hosts();
        first = hosts.controlPlane(1);
        cluster = new ChangingCluster(
                lab,
                "lived",
                hosts.manifest("lived"),
                SETTINGS.formatted("", 100, "None", DROP_IN) + "  - {path: /etc/shop/token, secret: planted-token}\n");
        cluster.controlPlanes.add(first);
        cluster.workers.add(hosts.worker(1));
        apply().mustSucceed();
        cluster.writeData();
    }

    @AfterAll
    void close() {
        lab.close();
    }

    @Test
    @Order(1)
    void anInstallHasTheSettingsAndLaterRunsChangeAndRemoveThem() {
        assertThat(
                        hosts.onHost(
                                first,
                                "tr '\\0' '\\n' </proc/$(pgrep -x kube-apiserver)/cmdline; cat /proc/$(pgrep -x etcd)/{cmdline,mountinfo}"))
                .containsSubsequence(
                        "--service-account-issuer=https://kubernetes.default",
                        "--service-account-issuer=https://accounts")
                .contains("/srv/etcd", "corrupt-check-time=240m");
        assertThat(hosts.onHost(
                        hosts.worker(1),
                        "stat -c %a /etc/shop/token; cat /etc/shop/token /etc/systemd/journald.conf.d/kubeone.conf"))
                .contains("600", "planted-token", "SystemMaxUse=1G");
        assertThat(lab.history("lived") + lab.workerOutput()).doesNotContain("planted-token");
        cluster.assertHealthy();

        cluster.settings(SETTINGS.formatted("cpuManagerPolicy: static", 150, "None", DROP_IN));
        var output = cluster.repair("CPU manager, variable and removed file");
        System.out.println(output);

        assertThat(output).contains("CPU or memory manager changes").doesNotContain("configure the API server");
        assertThat(hosts.onHost(hosts.worker(1), "test ! -e /etc/shop/token && cat /var/lib/kubelet/cpu_manager_state"))
                .contains("\"static\"");
        assertThat(hosts.onHost(first, "cat /proc/$(pgrep -x kube-scheduler)/environ"))
                .contains("GOGC=150");
    }

    @ParameterizedTest
    @Order(2)
    @CsvSource(
            delimiter = '|',
            value = {
                "cpuManagerPolicy: static, topologyManagerPolicy: wrong | None | | the kubelet did not start.*topologyManagerPolicy",
                "cpuManagerPolicy: static | None | [debug | containerd did not start",
                "cpuManagerPolicy: static | Wrong | | the API server did not become ready.*audit"
            })
    void aRejectedSettingIsRolledBackOnTheFirstHost(String kubelet, String level, String dropIn, String error) {
        cluster.settings(SETTINGS.formatted(kubelet, 150, level, dropIn == null ? DROP_IN : dropIn));

        var refused = apply();
        System.out.println(refused.output());
        lab.client("cancel", "lived").mustSucceed();

        assertThat(refused.output()).containsPattern(error).contains("restored");
        assertThat(
                        hosts.onHost(
                                first,
                                "cat /etc/audit/policy.yaml /etc/containerd/conf.d/debug.toml /etc/kubernetes/kubelet.conf.d/10-kubeone.conf"))
                .contains("level: None", "warn")
                .doesNotContain("wrong");
        cluster.settings(SETTINGS.formatted("cpuManagerPolicy: static", 150, "None", DROP_IN));
        cluster.repair("after a rejected setting");
    }

    @Test
    @Order(3)
    void aKubeletGetsItsRotatingCertificateInPlaceOfAnEmbeddedOne() {
        var config = hosts.onHost(
                first,
                "kubeadm kubeconfig user --org system:nodes --validity-period 48h --config /etc/kubernetes/kubeone/kubeadm.yaml"
                        + " --client-name system:node:" + hosts.worker(1) + " 2>/dev/null | base64 -w 0");
        hosts.onHost(
                hosts.worker(1),
                "base64 -d <<<" + config + " >/etc/kubernetes/kubelet.conf && systemctl restart kubelet");

        assertThat(cluster.repair("embedded certificate")).contains("embeds a client certificate");

        assertThat(hosts.onHost(hosts.worker(1), "cat /etc/kubernetes/kubelet.conf"))
                .contains("kubelet-client-current.pem")
                .doesNotContain("client-certificate-data");
    }

    @Test
    @Order(4)
    void aStaticPodThatMountsAdminConfFollowsARotationOfTheCa() {
        hosts.onHost(first, """
                cat >/etc/kubernetes/manifests/vip.yaml <<END
                apiVersion: v1
                kind: Pod
                metadata: {name: vip, namespace: kube-system}
                spec:
                  hostNetwork: true
                  containers: [{name: vip, image: "docker.io/library/busybox:1.35", command: [sleep, 77d], volumeMounts: [{name: admin, mountPath: /admin.conf}]}]
                  volumes: [{name: admin, hostPath: {path: /etc/kubernetes/admin.conf}}]
                END
                timeout 60 sh -c 'until pgrep -fx "sleep 77d"; do sleep 1; done'
                """);

        var output = run("rotate", "ca", "-y").mustSucceed().output();

        assertThat(output).contains("vip.yaml mounts credentials");
        hosts.onHost(first, "cmp /proc/$(pgrep -fx 'sleep 77d')/root/admin.conf /etc/kubernetes/admin.conf");
    }

    @Test
    @Order(5)
    void aDeadWorkerBlocksNeitherAJoinNorARenewalAndIsCompletedWhenItReturns() {
        var dead = hosts.worker(1);
        new HostFaults(hosts).cutPower(dead);
        cluster.workers.add(hosts.worker(2));
        cluster.settings(SETTINGS.formatted("cpuManagerPolicy: static", 150, "None", DROP_IN)
                + "  - {path: /etc/shop/motd, content: open}\n");

        for (var ended : List.of(apply(), run("certificates", "renew", "-y"))) {
            System.out.println(ended.output());
            assertThat(ended.code()).as(ended.output()).isEqualTo(DONE_IN_PART);
            assertThat(ended.output()).contains("quarantined: " + dead);
        }
        var drift = run("drift");
        System.out.println(drift.output());

        assertThat(lab.nodes()).contains(hosts.worker(2) + " Ready");
        assertThat(drift.code()).isEqualTo(DRIFT);
        assertThat(drift.output().lines().filter(line -> line.startsWith("  ? ")))
                .singleElement()
                .matches(line -> line.contains(dead) && line.contains("kube-proxy"));

        hosts.lab("start", dead);
        new HostFaults(hosts).awaitRecovery(first);
        cluster.repair("the worker is back");
        assertThat(hosts.onHost(dead, "cat /etc/shop/motd")).isEqualTo("open");
    }

    @Test
    @Order(6)
    void aHostWithABoundLocalVolumeIsRemovedOnlyIfTheLossIsAccepted() {
        cluster.kubectl("""
                create -f - <<END
                {apiVersion: v1, kind: PersistentVolume, metadata: {name: local}, spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], local: {path: /srv},
                  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [%s]}]}]}}}}
                ---
                {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {selector: {matchLabels: {app: db}},
                  template: {metadata: {labels: {app: db}}, spec: {terminationGracePeriodSeconds: 1,
                    containers: [{name: db, image: "docker.io/library/busybox:1.35", command: [sleep, 1d], volumeMounts: [{name: data, mountPath: /data}]}]}},
                  volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]}}
                END
                """.formatted(hosts.worker(2)));
        cluster.kubectl("rollout status statefulset/db --timeout=100s");
        cluster.workers.remove(hosts.worker(2));

        var refused = run("apply", "-y", "--remove-hosts");
        System.out.println(refused.output());

        assertThat(refused.code()).as(refused.output()).isEqualTo(BLOCKED);
        assertThat(refused.output()).contains("default/data-db-0 of StatefulSet db", "--accept-loss volumes");
        cluster.repair("accepted loss", "--remove-hosts", "--accept-loss", "volumes");
        hosts.onHost(hosts.worker(2), "test ! -e /etc/shop/motd -a ! -e /etc/containerd/conf.d/debug.toml");
    }

    private Program.Ended apply() {
        return run("apply", "-y");
    }

    private Program.Ended run(String... command) {
        try (var client = lab.startClient(Stream.concat(
                        Stream.of(command), Stream.of("-m", cluster.manifest().toString()))
                .toList())) {
            return client.await(Duration.ofMinutes(12));
        }
    }
}
