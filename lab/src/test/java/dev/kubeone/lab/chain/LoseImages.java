package dev.kubeone.lab.chain;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.awaitility.Awaitility;

/** The kubelet collects every unused image that it can, and a host reboots, both without a worker. A deleted image is pushed again. */
final class LoseImages extends Scenario {
    private static final String IMAGES = "CONTAINERD_SUPPRESS_DEPRECATION_WARNINGS=1 ctr -n k8s.io images ";
    private static final String PUSHED = IMAGES + "ls -q 'labels.\"kubeone.k8c.io/bundle\"'";
    private static final String UNPINNED = "example.test/unpinned:1";
    private static final String DROP_IN = "/run/systemd/system/kubelet.service.d/zz-collect.conf";

    /** Imports an image without layers, and gives the kubelet thresholds that it can never meet. */
    private static final String COLLECT = """
            set -e
            cd "$(mktemp -d)"
            echo '{"architecture": "amd64", "os": "linux", "rootfs": {"type": "layers", "diff_ids": ["sha256:'$(head -c 1024 /dev/zero | tee layer.tar | sha256sum | cut -c -64)'"]}}' >config.json
            echo '[{"Config": "config.json", "RepoTags": ["%s"], "Layers": ["layer.tar"]}]' >manifest.json
            tar -c * | ctr -n k8s.io images import --local -
            install -D /dev/stdin %s <<'END'
            [Service]
            Environment="KUBELET_CONFIG_ARGS=--config=/var/lib/kubelet/config.yaml --image-gc-high-threshold=1 --image-gc-low-threshold=0 --minimum-image-ttl-duration=0s --eviction-hard=memory.available<100Mi"
            END
            systemctl daemon-reload
            """.formatted(UNPINNED, DROP_IN);

    @Override
    void run() {
        var host = hosts.worker(1);
        var pushed = hosts.onHost(host, PUSHED);
        var unused = pushed.lines()
                .filter(image ->
                        !hosts.onHost(host, "ctr -n k8s.io containers ls").contains(image + " "))
                .toList();
        assertThat(unused).as("images that only their pin protects").isNotEmpty();
        lab.killWorker();

        hosts.onHost(host, COLLECT);
        // The kubelet collects at its start and then every five minutes, and skips an image that it has only just
        // noticed.
        Awaitility.await("the garbage collection")
                .atMost(Duration.ofMinutes(3))
                .until(() -> !hosts.onHost(host, "systemctl restart kubelet; sleep 10; " + IMAGES + "ls -q")
                                .contains(UNPINNED)
                        && hosts.onHost(host, "journalctl -u kubelet -o cat").contains("garbage collection failed"));
        assertThat(hosts.onHost(host, PUSHED)).isEqualTo(pushed);

        availability.expectFailureOf(host);
        hosts.lab("reboot", host);
        Awaitility.await("the pods after the reboot")
                .atMost(Duration.ofMinutes(3))
                .until(() -> hosts.soon(host, "pgrep -fx 'httpd -f -h /etc'"));
        kubectl("wait --for=condition=Ready pods -A --timeout=180s --field-selector spec.nodeName=" + host);
        assertThat(hosts.onHost(host, PUSHED)).isEqualTo(pushed);
        lab.startWorker();

        hosts.onHost(
                host,
                IMAGES + "rm --sync $(" + IMAGES + "ls | grep -F \"$(" + IMAGES + "ls name==" + unused.get(0)
                        + " | awk 'NR == 2 {print $3}')\" | cut -d' ' -f1)");
        assertThat(shown(DRIFT, "drift")).contains("image " + unused.get(0) + " is missing");
        shown(0, "apply", "-y");
        assertThat(hosts.onHost(host, PUSHED)).isEqualTo(pushed);
        new OfflineSite(lab, cluster).assertNothingWasDownloaded();
    }
}
