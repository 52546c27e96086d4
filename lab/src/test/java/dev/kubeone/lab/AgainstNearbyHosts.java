package dev.kubeone.lab;

import static dev.kubeone.lab.Measurements.THIS_BUILD;
import static dev.kubeone.lab.Measurements.hosts;
import static dev.kubeone.lab.Measurements.install;
import static dev.kubeone.lab.Measurements.manifest;
import static dev.kubeone.lab.Measurements.report;
import static dev.kubeone.lab.Measurements.timed;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.lab.Measurements.Time;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Map;

/** Compares an install and an empty plan on distant hosts with those on nearby ones. */
final class AgainstNearbyHosts {
    private static final Duration DISTANCE = Duration.ofMillis(100);

    private AgainstNearbyHosts() {}

    static void round() throws IOException {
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
            var install = install(cluster, cpu, manifest).nodesReady();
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
}
