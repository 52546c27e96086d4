package dev.kubeone.lab.chain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.lab.ApiProbe;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/** The adoption restarts nothing. The first apply keeps the owner's settings, and refuses a manifest that lacks them. */
final class Adopt extends Scenario {
    /** Prints the process IDs of containerd, the kubelet, etcd, the API server and every pod's sandbox. */
    private static final String PROCESSES = "pgrep -x -l 'containerd|kubelet|etcd|kube-apiserver|kube-proxy|pause'";

    @Override
    void run() throws IOException {
        var before = processes();
        try (var probe = new ApiProbe(hosts, 5)) {
            assertThat(apply("--adopt")).contains("back up the cluster", "record ownership");
            assertThat(probe.failed()).isEmpty();
        }
        assertThat(processes()).hasSizeGreaterThan(15).containsAll(before);
        assertThat(apply("--adopt")).contains("Nothing to do");

        var imported = cluster.text();
        cluster.change("{kubeletConfig: null, controlPlaneComponents: null, files: null}");
        assertThat(client("apply", "-y").mustExit(BLOCKED).output())
                .contains(
                        "--audit-policy-file",
                        "--listen-metrics-urls",
                        "cpuManagerPolicy",
                        "the pod's resources",
                        "config import");
        var completed = succeed("config", "import");
        cluster.use(completed.substring(completed.indexOf("apiVersion:")));
        assertThat(succeed("plan")).doesNotContain("the manifest lacks");
        cluster.use(imported);

        apply();

        new OwnersSettings(lab, cluster).assertKept();
        data().assertData(controlPlane(1));
        assertThat(lab.history(cluster.name()) + lab.workerOutput()).doesNotContain(InstallWithKubeadm.TOKEN);
    }

    private List<String> processes() {
        return Stream.of(controlPlane(1), hosts.worker(1))
                .flatMap(host -> hosts.onHost(host, PROCESSES).lines().map(line -> host + " " + line))
                .toList();
    }
}
