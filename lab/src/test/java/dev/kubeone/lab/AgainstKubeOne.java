package dev.kubeone.lab;

import static dev.kubeone.lab.Measurements.FROM;
import static dev.kubeone.lab.Measurements.PER_SECOND;
import static dev.kubeone.lab.Measurements.THIS_BUILD;
import static dev.kubeone.lab.Measurements.TO;
import static dev.kubeone.lab.Measurements.WORKERS;
import static dev.kubeone.lab.Measurements.hosts;
import static dev.kubeone.lab.Measurements.manifest;
import static dev.kubeone.lab.Measurements.print;
import static dev.kubeone.lab.Measurements.report;
import static dev.kubeone.lab.Measurements.timed;

import dev.kubeone.lab.Measurements.Time;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.assertj.core.api.SoftAssertions;

/** Compares {@code apply} with that of KubeOne, for the same manifest: an install, a run with nothing to do, and an upgrade. */
final class AgainstKubeOne {
    /** KubeOne's upgrade takes a quarter of an hour, so it runs only in the first round. */
    private static Duration theirUpgrade;

    private AgainstKubeOne() {}

    static void round(int round, SoftAssertions softly) throws IOException {
        Time install;
        Time repeat;
        Time upgrade;
        try (var cluster = new LabCluster(hosts(), Map.of(), THIS_BUILD);
                var cpu = new HostCpu(cluster.hosts().names())) {
            var tool = new Tool(cluster.hosts(), cpu, manifest -> apply(cluster, manifest));
            install = tool.install();
            repeat = tool.applyAgain();
            upgrade = tool.upgrade("apply", (probe, workload) -> {
                softly.assertThat(probe.failed()).isEmpty();
                softly.assertThat(workload.breaches()).isEmpty();
            });
        }
        try (var hosts = hosts();
                var cpu = new HostCpu(hosts.names())) {
            var tool = new Tool(hosts, cpu, OriginalKubeOne::apply);
            report("install", install, tool.install().took());
            report("apply", repeat, tool.applyAgain().took());
            if (round == 1) {
                theirUpgrade = tool.upgrade("KubeOne", (probe, workload) -> {}).took();
            }
            report("upgrade", upgrade, theirUpgrade);
        }
    }

    private static void apply(LabCluster cluster, Path manifest) {
        try (var client =
                cluster.startClient(List.of("apply", "-y", "--accept-new-host-keys", "-m", manifest.toString()))) {
            System.out.println(client.await(Duration.ofMinutes(19L + WORKERS))
                    .mustSucceed()
                    .output());
        }
    }

    private record Tool(LabHosts hosts, HostCpu cpu, Consumer<Path> apply) {
        /** Until all pods are ready. */
        Time install() {
            OriginalKubeOne.prepare(hosts);
            var manifest = write(FROM);
            return timed(cpu, () -> {
                apply.accept(manifest);
                Measurements.awaitPods(hosts);
            });
        }

        Time applyAgain() {
            var manifest = write(FROM);
            return timed(cpu, () -> apply.accept(manifest));
        }

        Time upgrade(String who, BiConsumer<ApiProbe, GuardedWorkload> check) {
            var manifest = write(TO);
            try (var probe = new ApiProbe(hosts, PER_SECOND);
                    var workload = new GuardedWorkload(hosts, probe::get)) {
                var time = timed(cpu, () -> apply.accept(manifest));
                print(who, probe, workload);
                check.accept(probe, workload);
                return time;
            }
        }

        /** It has only fields that both tools know. KubeOne's metrics-server has no image in the mirror. */
        private Path write(String version) {
            var text = OriginalKubeOne.withoutHostKeys(hosts.manifest("bench"))
                            .replace("flannel: {}", "external: {}")
                            .replace(TO, version)
                    + "addons: {enable: true, path: " + Checkout.ROOT + "/lab/addons}\n"
                    + "features: {nodeLocalDNS: {deploy: false}, metricsServer: {enable: false}}\n";
            return LabCluster.write(Checkout.outputs().resolve("bench/kubeone.yaml"), text);
        }
    }
}
