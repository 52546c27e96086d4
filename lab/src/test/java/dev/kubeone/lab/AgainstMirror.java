package dev.kubeone.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Map;

/** Compares an install from a bundle with one from the lab's mirror. The bundle is created before the clock starts. */
final class AgainstMirror {
    private AgainstMirror() {}

    static void round() throws IOException {
        var mirror = install(false);
        Measurements.report("install", install(true), mirror.took());
    }

    private static Measurements.Time install(boolean bundled) {
        try (var lab = new LabCluster(Measurements.hosts(), Map.of(), Measurements.THIS_BUILD);
                var cpu = new HostCpu(lab.hosts().names())) {
            var manifest = Measurements.manifest(lab.hosts());
            var cluster = new ChangingCluster(lab, "bench", manifest, "");
            cluster.use(manifest);
            if (bundled) {
                cluster.change("packageSources: {bundle: {file: bench.bundle, systems: [debian-bookworm]}}");
                LabBundle.create(cluster, "--no-temporal");
            }
            var install = Measurements.install(lab, cpu, cluster.manifest()).nodesReady();
            assertThat(cluster.apply().mustSucceed().output()).contains("Nothing to do");
            return install;
        }
    }
}
