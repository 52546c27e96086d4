package dev.kubeone.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Map;

/** The hosts, the manifest and the clocks that all baselines of {@link BenchmarkE2E} share. */
final class Measurements {
    static final String FROM = "1.33.4";
    static final String TO = "1.34.3";
    static final int WORKERS = Integer.getInteger("kubeone.workers", 1);

    static final Path THIS_BUILD = Checkout.CLIENT.getParent();
    static final int PER_SECOND = 10;
    static final Path FIGURES = Checkout.ROOT.resolve("lab/target/bench.tsv");
    private static final String READY_SINCE =
            "kubectl --kubeconfig /etc/kubernetes/admin.conf get nodes -o 'jsonpath={range"
                    + " .items[*].status.conditions[?(@.type==\"Ready\")]}{.status} {.lastTransitionTime}{\"\\n\"}{end}'";

    /** Explains a slow install: how long kubeadm waited for each component, and why one exited. */
    private static final String FIRST_STARTS = """
    grep -h 'is healthy after' /var/lib/kubeone/jobs/*KubeadmInit/output.log
    for log in /var/log/pods/kube-system_kube-*/*/0.log; do
      if [ -e "${log%/*}/1.log" ]; then echo "$log"; tail -n 15 "$log"; fi
    done""";

    /** @param floor see {@link HostCpu#floor} */
    record Time(Duration took, Duration floor) {
        Time(HostCpu cpu, Instant from, Instant to) {
            this(Duration.between(from, to), cpu.floor(from, to));
        }
    }

    private Measurements() {}

    /**
     * Real worker nodes cannot take processor time from control planes. Here they share the processors, so together they get
     * the weight of one host.
     */
    static LabHosts hosts() {
        var hosts = new LabHosts(3, WORKERS);
        for (var host : hosts.names()) {
            var weight = hosts.names().indexOf(host) < 3 ? 1024 : 1024 / WORKERS;
            Program.run(Map.of(), "docker", "update", "--cpu-shares=" + weight, host)
                    .mustSucceed();
        }
        return hosts;
    }

    /** The same pod network and components as the plain script, plus metrics-server. */
    static String manifest(LabHosts hosts) {
        return hosts.manifest("bench").replace("flannel: {}", "external: {}") + "addons: {path: " + Checkout.ROOT
                + "/lab/addons}\nfeatures: {nodeLocalDNS: {deploy: false}}\nupgrade: {maxUnavailable: 25%}\n";
    }

    /** @param complete until the run has finished and all pods are ready */
    record Install(Time nodesReady, Time complete) {}

    static Install install(LabCluster cluster, HostCpu cpu, Path manifest) {
        var hosts = cluster.hosts();
        var began = Instant.now();
        try (var client = cluster.startInstall(manifest)) {
            client.await(Duration.ofMinutes(7L + WORKERS)).mustSucceed();
        }
        awaitPods(hosts);
        var complete = new Time(cpu, began, Instant.now());
        var install = new Install(new Time(cpu, began, lastReady(hosts)), complete);
        System.out.println(cluster.client("history", "bench").output());
        System.out.println(hosts.onHost(hosts.controlPlane(1), FIRST_STARTS));
        return install;
    }

    /** The API reports whole seconds, so this rounds up. */
    private static Instant lastReady(LabHosts hosts) {
        var conditions =
                hosts.onHost(hosts.controlPlane(1), READY_SINCE).lines().toList();
        assertThat(conditions).hasSize(3 + WORKERS).allMatch(line -> line.startsWith("True "));
        return Instant.parse(Collections.max(conditions).substring("True ".length()))
                .plusSeconds(1);
    }

    static Time timed(HostCpu cpu, Runnable work) {
        var began = Instant.now();
        work.run();
        return new Time(cpu, began, Instant.now());
    }

    static void print(String who, ApiProbe probe, GuardedWorkload workload) {
        probe.bad().forEach(System.out::println);
        System.out.printf(
                "%s: %s; workload below its budget in %d of %d samples%n",
                who, probe.summary(), workload.breaches().size(), workload.looks());
    }

    static void report(String figure, Time ours, Duration baseline) throws IOException {
        var line = figure + "\t" + ours.took().toMillis() + "\t" + baseline.toMillis() + "\t"
                + ours.floor().toMillis() + "\n";
        System.out.print(line);
        Files.writeString(FIGURES, line, StandardOpenOption.APPEND);
    }

    static void awaitPods(LabHosts hosts) {
        hosts.onHost(
                hosts.controlPlane(1),
                ChangingCluster.KUBECTL + "wait --for=condition=Ready pods --all -A --timeout=180s");
    }
}
