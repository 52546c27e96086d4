package dev.kubeone.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import java.util.stream.IntStream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Installs and upgrades three control planes and {@link #WORKERS} worker nodes, alternately with a baseline and with this build.
 * Each upgrade runs with ten requests per second through the load balancer and a Deployment that has a disruption
 * budget. Writes one line per figure and round to {@code lab/target/bench.tsv}, from which {@code lab/bench} prints the
 * medians.
 */
@OnLabHosts.HighlyAvailable
@Isolated("it measures time")
@Tag(Tier.RELEASE)
class BenchmarkE2E {
    private static final String FROM = "1.33.4";
    private static final String TO = "1.34.3";
    private static final int WORKERS = Integer.getInteger("kubeone.workers", 1);

    /**
     * "script", a commit, "nearby" to compare distant hosts with nearby ones, or "kubeadm" for this build with
     * {@code upgrade.controlPlane: kubeadm}, whose result must be the same.
     */
    private static final String BASELINE = System.getProperty("kubeone.baseline", "kubeadm");

    private static final Duration DISTANCE = Duration.ofMillis(100);
    private static final Path THIS_BUILD = Checkout.CLIENT.getParent();
    private static final int PER_SECOND = 10;
    private static final Path FIGURES = Checkout.ROOT.resolve("lab/target/bench.tsv");
    private static final String READY_SINCE =
            "kubectl --kubeconfig /etc/kubernetes/admin.conf get nodes -o 'jsonpath={range"
                    + " .items[*].status.conditions[?(@.type==\"Ready\")]}{.status} {.lastTransitionTime}{\"\\n\"}{end}'";

    /** Explains a slow install: how long kubeadm waited for each component, and why one exited. */
    private static final String FIRST_STARTS = """
    grep -h 'is healthy after' /var/lib/kubeone/jobs/*KubeadmInit/output.log
    for log in /var/log/pods/kube-system_kube-*/*/0.log; do
      if [ -e "${log%/*}/1.log" ]; then echo "$log"; tail -n 15 "$log"; fi
    done""";

    /** The maximum duration of the upgrade, as a fraction of the plain script's. */
    private static final double MOST = 0.8;

    /** @param floor see {@link HostCpu#floor} */
    private record Time(Duration took, Duration floor) {
        Time(HostCpu cpu, Instant from, Instant to) {
            this(Duration.between(from, to), cpu.floor(from, to));
        }
    }

    /** @param badShare the share of requests that failed or were slow during the upgrade */
    private record Times(Time install, Time upgrade, double badShare) {}

    /** The script's upgrade takes over ten minutes, most of it in fixed waits, so it runs only in the first round. */
    private static Times firstPlain;

    @BeforeAll
    static void clearFigures() throws IOException {
        Files.writeString(FIGURES, "");
    }

    /** Otherwise the baseline's install, which runs first, would be the only one to read the mirror's files from disk. */
    @BeforeAll
    static void warmUp() {
        if (BASELINE.equals("kubeadm")) {
            return; // It compares no installs.
        }
        try (var cluster = new LabCluster(new LabHosts(1, 1), Map.of(), THIS_BUILD)) {
            var text = manifest(cluster.hosts()).replace(TO, BASELINE.equals("nearby") ? TO : FROM);
            try (var client = cluster.startInstall(cluster.write("warm-up", text))) {
                client.await(Duration.ofMinutes(8)).mustSucceed();
            }
        }
    }

    static IntStream rounds() {
        return IntStream.rangeClosed(1, Integer.getInteger("kubeone.rounds", 1));
    }

    /** Each round is a separate test, because two rounds exceed the time limit of one. */
    @ParameterizedTest
    @MethodSource("rounds")
    void noRequestFailsAndTheWorkloadStaysWithinItsBudget(int round) throws IOException {
        System.out.println("round " + round);
        var softly = new SoftAssertions();
        switch (BASELINE) {
            case "script" -> againstScript(softly);
            case "kubeadm" -> againstKubeadm(softly);
            case "nearby" -> againstNearbyHosts();
            default -> againstCommit(softly);
        }
        softly.assertAll();
    }

    /** Requests may fail while kubeadm replaces the static pods, so only the default method must avoid that. */
    private static void againstKubeadm(SoftAssertions softly) throws IOException {
        var results = new ArrayList<UpgradeResult>();
        var kubeadm = product(
                THIS_BUILD,
                "controlPlane: kubeadm, ",
                (hosts, probe, workload) -> results.add(UpgradeResult.read(hosts, TO, false)));
        var fast = product(THIS_BUILD, "", (hosts, probe, workload) -> {
            availability(softly).check(hosts, probe, workload);
            var result = UpgradeResult.read(hosts, TO, true);
            result.assertEqualTo(results.get(0), softly);
            result.assertKubeadmCanContinue(hosts);
        });
        report("upgrade", fast.upgrade(), kubeadm.upgrade().took());
    }

    private static void againstCommit(SoftAssertions softly) throws IOException {
        var theirs = product(Checkout.released(BASELINE), softly);
        var ours = product(THIS_BUILD, softly);
        report("upgrade", ours.upgrade(), theirs.upgrade().took());
        report("install", ours.install(), theirs.install().took());
    }

    private static void againstNearbyHosts() throws IOException {
        var nearby = relayed(Duration.ZERO);
        var distant = relayed(DISTANCE);
        report("plan", distant.plan(), nearby.plan().took());
        report("install", distant.install(), nearby.install().took());
    }

    private record Relayed(Time install, Time plan) {}

    /** The plan's time is the median of five, after three that warm up the worker. */
    private static Relayed relayed(Duration roundTrip) throws IOException {
        try (var cluster = new LabCluster(hosts(), Map.of(), THIS_BUILD);
                var relays = new DistantHosts(roundTrip);
                var cpu = new HostCpu(cluster.hosts().names())) {
            var manifest = cluster.write("relayed", relays.relayed(manifest(cluster.hosts())));
            assertThat(relays.greeting()).isGreaterThanOrEqualTo(roundTrip.dividedBy(2));
            var install = install(cluster, cpu, manifest);
            var plans = new ArrayList<Time>();
            while (plans.size() < 8) {
                plans.add(timed(
                        cpu,
                        () -> assertThat(cluster.client("plan", "-m", manifest.toString())
                                        .mustSucceed()
                                        .output())
                                .contains("Nothing to do")));
            }
            return new Relayed(
                    install,
                    plans.stream()
                            .skip(3)
                            .sorted(Comparator.comparing(Time::took))
                            .toList()
                            .get(2));
        }
    }

    private static void againstScript(SoftAssertions softly) throws IOException {
        var plain = plain();
        var ours = product(THIS_BUILD, softly);
        report("upgrade", ours.upgrade(), plain.upgrade().took());
        report("install", ours.install(), plain.install().took());
        softly.assertThat(ours.upgrade().took().toSeconds())
                .isLessThanOrEqualTo((long) (MOST * plain.upgrade().took().toSeconds()));
        softly.assertThat(ours.badShare()).isLessThanOrEqualTo(plain.badShare());
    }

    private static Times plain() {
        try (var hosts = hosts();
                var cpu = new HostCpu(hosts.names())) {
            var plain = new PlainCluster(hosts, 3, WORKERS);
            var install = timed(cpu, () -> plain.run("install", FROM));
            if (firstPlain != null) {
                return new Times(install, firstPlain.upgrade(), firstPlain.badShare());
            }
            try (var probe = new ApiProbe(hosts, PER_SECOND);
                    var workload = new GuardedWorkload(hosts, probe::get)) {
                var upgrade = timed(cpu, () -> plain.run("upgrade", TO));
                print("plain script", probe, workload);
                firstPlain = new Times(install, upgrade, probe.bad().size() / (double) probe.sent());
                return firstPlain;
            }
        }
    }

    /**
     * Real worker nodes cannot take processor time from control planes. Here they share the processors, so together they get
     * the weight of one host.
     */
    private static LabHosts hosts() {
        var hosts = new LabHosts(3, WORKERS);
        for (var host : hosts.names()) {
            var weight = hosts.names().indexOf(host) < 3 ? 1024 : 1024 / WORKERS;
            Program.run(Map.of(), "docker", "update", "--cpu-shares=" + weight, host)
                    .mustSucceed();
        }
        return hosts;
    }

    /** The same pod network and components as the plain script, plus metrics-server. */
    private static String manifest(LabHosts hosts) {
        return hosts.manifest("bench").replace("flannel: {}", "external: {}") + "addons: {path: " + Checkout.ROOT
                + "/lab/addons}\nfeatures: {nodeLocalDNS: {deploy: false}}\nupgrade: {maxUnavailable: 25%}\n";
    }

    private static Time install(LabCluster cluster, HostCpu cpu, Path manifest) {
        var hosts = cluster.hosts();
        var began = Instant.now();
        try (var client = cluster.startInstall(manifest)) {
            client.await(Duration.ofMinutes(7L + WORKERS)).mustSucceed();
        }
        var install = new Time(cpu, began, lastReady(hosts));
        System.out.println(cluster.client("history", "bench").output());
        System.out.println(hosts.onHost(hosts.controlPlane(1), FIRST_STARTS));
        hosts.onHost(
                hosts.controlPlane(1),
                "kubectl --kubeconfig /etc/kubernetes/admin.conf wait --for=condition=Ready pods --all -A --timeout=180s");
        return install;
    }

    private interface AfterUpgrade {
        void check(LabHosts hosts, ApiProbe probe, GuardedWorkload workload);
    }

    private static AfterUpgrade availability(SoftAssertions softly) {
        return (hosts, probe, workload) -> {
            softly.assertThat(probe.failed()).isEmpty();
            softly.assertThat(workload.breaches()).isEmpty();
        };
    }

    private static Times product(Path binaries, SoftAssertions softly) {
        return product(binaries, "", availability(softly));
    }

    /** @param settings more fields of {@code upgrade}, each followed by a comma */
    private static Times product(Path binaries, String settings, AfterUpgrade after) {
        try (var cluster = new LabCluster(hosts(), Map.of(), binaries);
                var cpu = new HostCpu(cluster.hosts().names())) {
            var hosts = cluster.hosts();
            var text = manifest(hosts).replace("upgrade: {", "upgrade: {" + settings);
            var install = install(cluster, cpu, cluster.write("old", text.replace(TO, FROM)));
            UpgradeResult.markInstalled(hosts);
            try (var probe = new ApiProbe(hosts, PER_SECOND);
                    var workload = new GuardedWorkload(hosts, probe::get)) {
                var upgrade = timed(cpu, () -> {
                    try (var client = cluster.startUpgrade(cluster.write("new", text))) {
                        client.await(Duration.ofMinutes(19L + WORKERS)).mustSucceed();
                    }
                });
                print("start-upgrade", probe, workload);
                var times = new Times(install, upgrade, probe.bad().size() / (double) probe.sent());
                after.check(hosts, probe, workload);
                System.out.println(cluster.client("history", "bench").output());
                return times;
            }
        }
    }

    /** The API reports whole seconds, so this rounds up. */
    private static Instant lastReady(LabHosts hosts) {
        var conditions =
                hosts.onHost(hosts.controlPlane(1), READY_SINCE).lines().toList();
        assertThat(conditions).hasSize(3 + WORKERS).allMatch(line -> line.startsWith("True "));
        return Instant.parse(Collections.max(conditions).substring("True ".length()))
                .plusSeconds(1);
    }

    private static Time timed(HostCpu cpu, Runnable work) {
        var began = Instant.now();
        work.run();
        return new Time(cpu, began, Instant.now());
    }

    private static void print(String who, ApiProbe probe, GuardedWorkload workload) {
        probe.bad().forEach(System.out::println);
        System.out.printf(
                "%s: %s; workload below its budget in %d of %d samples%n",
                who, probe.summary(), workload.breaches().size(), workload.looks());
    }

    private static void report(String figure, Time ours, Duration baseline) throws IOException {
        var line = figure + "\t" + ours.took().toMillis() + "\t" + baseline.toMillis() + "\t"
                + ours.floor().toMillis() + "\n";
        System.out.print(line);
        Files.writeString(FIGURES, line, StandardOpenOption.APPEND);
    }
}
