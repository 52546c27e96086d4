package dev.kubeone.lab.chain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.lab.Program;
import dev.kubeone.lab.UpdateSource;

/** A full /boot, a failing hook and a failing package each stop a patch until they are fixed. It also updates containerd unless that is pinned. */
final class FailPatches extends Scenario {
    private static final String HOOK = """
            hooks:
              beforeDrain:
                - name: idle
                  script: test ! -e /var/tmp/refuse || { echo "a migration is running on $KUBEONE_NODE"; exit 3; }
            """;

    @Override
    void run() {
        var host = hosts.worker(2);
        assertThat(succeed("patch", "-y", "--hosts", host)).contains("containerd 2.3.8 is available", "Nothing to do");
        cluster.change(HOOK + "packageSources: null");
        UpdateSource.on(hosts, host)
                .installed("linux-image-example")
                .offer(
                        "updates",
                        "linux-image-example",
                        2,
                        "",
                        "test -e /var/tmp/fixed || { echo dkms could not build zfs; exit 1; }");
        hosts.onHost(host, "touch /var/tmp/refuse; mount -t tmpfs -o size=4m full /boot");

        assertParks(start("patch", "-y", "--hosts", host), "/boot has 4 MB free", host + "/FetchUpdates");
        assertThat(kubectl("get nodes")).doesNotContain("SchedulingDisabled");
        hosts.onHost(host, "umount /boot");
        assertParks(
                retry(), "exited with code 3: a migration is running on " + host, host + "/RunHook/beforeDrain/idle");
        hosts.onHost(host, "rm /var/tmp/refuse");
        assertParks(retry(), "dkms could not build zfs", host + "/InstallUpdates");
        hosts.onHost(host, "touch /var/tmp/fixed");
        try (var client = retry()) {
            finish(client).mustSucceed();
        }

        assertThat(hosts.onHost(host, "dpkg --audit")).isEmpty();
        kubectl("wait node " + host
                + " --for=jsonpath={.status.nodeInfo.containerRuntimeVersion}=containerd://2.3.8 --timeout=60s");
    }

    private void assertParks(Program client, String cause, String step) {
        try (client) {
            assertThat(finish(client).mustExit(PARKED).output())
                    .contains(cause, "kubeone-client retry " + cluster.name() + " --step " + step);
        }
    }
}
