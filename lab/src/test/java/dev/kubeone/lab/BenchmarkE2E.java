package dev.kubeone.lab;

import static dev.kubeone.lab.Measurements.FIGURES;
import static dev.kubeone.lab.Measurements.FROM;
import static dev.kubeone.lab.Measurements.PER_SECOND;
import static dev.kubeone.lab.Measurements.THIS_BUILD;
import static dev.kubeone.lab.Measurements.TO;
import static dev.kubeone.lab.Measurements.WORKERS;
import static dev.kubeone.lab.Measurements.hosts;
import static dev.kubeone.lab.Measurements.install;
import static dev.kubeone.lab.Measurements.manifest;
import static dev.kubeone.lab.Measurements.print;
import static dev.kubeone.lab.Measurements.report;
import static dev.kubeone.lab.Measurements.timed;

import dev.kubeone.lab.Measurements.Install;
import dev.kubeone.lab.Measurements.Time;
import dev.kubeone.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Map;
import java.util.stream.IntStream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Installs and upgrades three control planes and {@link Measurements#WORKERS} worker nodes, alternately with a baseline and with this build.
 * Each upgrade runs with ten requests per second through the load balancer and a Deployment that has a disruption
 * budget. Writes one line per figure and round to {@code lab/target/bench.tsv}, from which {@code lab/bench} prints the
 * medians.
 */
@OnLabHosts.HighlyAvailable
@Isolated("it measures time")
@Tag(Tier.RELEASE)
class BenchmarkE2E {
    /**
     * "script", "kubeone", a commit, "nearby" to compare distant hosts with nearby ones, "mirror" to compare a bundle with it, or "kubeadm" for this build with
     * {@code upgrade.controlPlane: kubeadm}, whose result must be the same.
     */
    private static final String BASELINE = System.getProperty("kubeone.baseline", "kubeadm");

    /** The maximum duration of the upgrade, as a fraction of the plain script's. */
    private static final double MOST = 0.8;

    /** @param badShare the share of requests that failed or were slow during the upgrade */
    private record Times(Install install, Time upgrade, double badShare) {}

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
            var text = manifest(cluster.hosts()).replace(TO, BASELINE.matches("nearby|mirror") ? TO : FROM);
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
            case "nearby" -> AgainstNearbyHosts.round();
            case "mirror" -> AgainstMirror.round();
            case "kubeone" -> AgainstKubeOne.round(round, softly);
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
        report("install", ours.install().complete(), theirs.install().complete().took());
    }

    private static void againstScript(SoftAssertions softly) throws IOException {
        var plain = plain();
        var ours = product(THIS_BUILD, softly);
        report("upgrade", ours.upgrade(), plain.upgrade().took());
        report(
                "install",
                ours.install().nodesReady(),
                plain.install().nodesReady().took());
        softly.assertThat(ours.upgrade().took().toSeconds())
                .isLessThanOrEqualTo((long) (MOST * plain.upgrade().took().toSeconds()));
        softly.assertThat(ours.badShare()).isLessThanOrEqualTo(plain.badShare());
    }

    private static Times plain() {
        try (var hosts = hosts();
                var cpu = new HostCpu(hosts.names())) {
            var plain = new PlainCluster(hosts, 3, WORKERS);
            var nodesReady = timed(cpu, () -> plain.run("install", FROM));
            var install = new Install(nodesReady, nodesReady);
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
}
