package dev.kubeone.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.lab.Program.Ended;
import dev.kubeone.model.facts.CheckFact;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.testing.Tier;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** Components that hang or restart. A probe that times out is unknown, and a repair needs direct evidence. */
@OnLabHosts
@Tag(Tier.HOSTS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class FailingProbesE2E {
    private static LabCluster cluster;
    private static Path manifest;
    private static Path upgrade;

    @BeforeAll
    static void hosts() {
        cluster = new LabCluster(1, 1, Map.of());
        var text = cluster.hosts().manifest("probes");
        upgrade = cluster.write("upgrade", text);
        manifest = cluster.write("probes", text.replaceFirst("kubernetes: .*", "kubernetes: 1.33.4"));
    }

    @AfterAll
    static void remove() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @BeforeEach
    void install() {
        cluster.once(() -> cluster.install(manifest).mustSucceed());
    }

    /** The API server keeps its connections to etcd; only new ones time out. */
    @Test
    void etcdThatCannotBeCheckedIsNotCalledUnhealthy() {
        Supplier<Ended> plan = () -> cluster.client("plan", "--upgrade", "-m", upgrade.toString());

        var refused = dropping(cluster.hosts().controlPlane(1), "-p tcp --syn -d 127.0.0.1 --dport 2379", plan);

        assertThat(refused.code()).isEqualTo(21);
        assertThat(refused.output()).contains("could not check etcd").doesNotContain("unhealthy", "kubeadm reset");
        assertThat(plan.get().mustSucceed().output()).doesNotContain("could not check");
    }

    @Test
    void aServiceThatTimesOutIsNotRepaired() {
        var drift = dropping(
                cluster.hosts().worker(1),
                "-p tcp --syn -m conntrack --ctorigdst 10.96.0.1",
                () -> cluster.client("drift", "-m", manifest.toString()));

        assertThat(drift.code()).isEqualTo(25);
        assertThat(drift.output()).contains("could not check Services").doesNotContain("rules are missing");
    }

    @Test
    void rulesThatAreGoneAreRepaired() {
        cluster.hosts().onHost(cluster.hosts().worker(1), "iptables -t nat -F KUBE-SERVICES");

        assertThat(cluster.client("apply", "-y", "-m", manifest.toString())
                        .mustSucceed()
                        .output())
                .contains("kube-proxy rules are missing");
        assertThat(cluster.hosts().onHost(cluster.hosts().worker(1), "iptables -t nat -S KUBE-SERVICES"))
                .contains("10.96.0.1/32");
    }

    @Test
    void aHostWithHungEtcdAndApiServerIsStillObserved() {
        var host = cluster.hosts().controlPlane(1);
        try (var process = new InProcess("probes", cluster.folder())) {
            var wanted = process.manifest(cluster.hosts().manifest("probes"));
            var healthy = process.observe(wanted);
            cluster.hosts().onHost(host, "pkill -STOP -x 'etcd|kube-apiserver'");
            try {
                var start = Instant.now();
                var hung = process.observe(wanted);
                System.out.println("observed with etcd and the API server hung in "
                        + Duration.between(start, Instant.now()).toMillis() + " ms");

                assertThat(hung.reachable()).isTrue();
                assertThat(hung.checks()).noneMatch(fact -> fact.is(CheckFact.INCOMPLETE));
                assertThat(hung.checks().stream()
                                .filter(fact -> fact.is(CheckFact.UNKNOWN))
                                .map(fact -> fact.value(0)))
                        .containsExactlyInAnyOrder("etcd", "the API server", "Services");
                assertThat(hung.software()).isEqualTo(healthy.software());
                assertThat(hung.components().apiServerNames())
                        .isNotEmpty()
                        .isEqualTo(healthy.components().apiServerNames());
                assertThat(cluster.client("plan", "--upgrade", "-m", upgrade.toString())
                                .output())
                        .contains("could not check etcd", "[EtcdHealthy]");
            } finally {
                cluster.hosts().onHost(host, "pkill -CONT -x 'etcd|kube-apiserver'");
            }
        }
        new HostFaults(cluster.hosts()).awaitRecovery(host);
        cluster.client("drift", "-m", manifest.toString()).mustSucceed();
    }

    /** The kubelet would wait 40 seconds before the fourth restart, and longer than a step waits before the sixth. */
    @Test
    void aComponentThatIsRestartedOftenDoesNotWaitForTheKubelet() {
        var host = cluster.hosts().controlPlane(1);

        var output =
                cluster.hosts().onHost(host, Script.file("kubelet/respawn.sh").text() + """
                began=$(date +%s)
                for _ in 1 2 3 4; do
                  respawn kube-scheduler
                  wait_until 120 "the scheduler" all_run kube-scheduler
                  echo "process $(processes_of kube-scheduler)"
                done
                journalctl -u kubelet --since "@$began" | grep -o 'back-off [0-9a-z]* restarting failed container=kube-scheduler'
                """);

        assertThat(output.lines().filter(line -> line.startsWith("process ")).distinct())
                .hasSize(4);
        assertThat(output).contains("back-off 10s", "kubelet restarted").doesNotContain("back-off 40s");
        new HostFaults(cluster.hosts()).awaitRecovery(host);
    }

    /**
     * As after a reboot during an upgrade, the kubelet starts while its API server cannot. This test is last, because
     * kube-proxy can rewrite its rules when it reconnects, which would undo the fault of another test.
     */
    @Test
    @Order(Integer.MAX_VALUE)
    void staticPodsAreReplacedAlthoughTheKubeletHasNeverReachedTheApi() {
        var host = cluster.hosts().controlPlane(1);
        var functions = Script.file("operation/upgrade/replace-pods.sh")
                .with("etcd/etcd.sh", "etcd/leadership.sh", "controlplane/out-of-service.sh", "kubelet/respawn.sh");

        var output = cluster.hosts().onHost(host, functions.text() + """
                manifests=/etc/kubernetes/manifests own_node=$HOSTNAME
                working=$(mktemp -d)
                cp -a $manifests/. "$working"
                systemctl stop kubelet
                stop_processes kube-apiserver
                sed -i 's/^    - kube-apiserver$/&\\n    - --no-such-flag/' $manifests/kube-apiserver.yaml
                systemctl start kubelet
                wait_until 60 "the API server to fail" grep -rq no-such-flag /var/log/pods
                stop_static_pods etcd kube-apiserver
                echo "etcd processes: $(pgrep -cx etcd)"
                place "$working" etcd kube-apiserver
                """);

        assertThat(output).contains("the kubelet has not stopped etcd kube-apiserver", "etcd processes: 0");
        new HostFaults(cluster.hosts()).awaitRecovery(host);
    }

    private static Ended dropping(String host, String match, Supplier<Ended> command) {
        cluster.hosts().onHost(host, "iptables -I OUTPUT " + match + " -j DROP");
        try {
            return command.get();
        } finally {
            cluster.hosts().onHost(host, "iptables -D OUTPUT " + match + " -j DROP");
        }
    }
}
