package dev.kubeone.lab.chain;

import static org.assertj.core.api.Assertions.assertThat;

/** A dead worker node blocks neither a join nor a renewal, and is completed when it returns. */
final class JoinBesideDeadWorker extends Scenario {
    @Override
    void run() {
        var dead = hosts.worker(1);
        availability.expectOutage();
        faults().cutPower(dead);
        cluster.workers.add(hosts.worker(2));
        cluster.change(
                ChangeSettings.FILES.formatted(ChangeSettings.DROP_IN) + "  - {path: /etc/shop/motd, content: open}");

        assertThat(client("apply", "-y").mustExit(DONE_IN_PART).output()).contains("quarantined: " + dead);
        assertThat(client("certificates", "renew", "-y").mustExit(DONE_IN_PART).output())
                .contains("quarantined: " + dead);

        assertThat(lab.nodes()).contains(hosts.worker(2) + " Ready");
        assertThat(client("drift").mustExit(DRIFT).output().lines().filter(line -> line.startsWith("  ? ")))
                .singleElement()
                .matches(line -> line.contains(dead) && line.contains("kube-proxy"));

        hosts.lab("start", dead);
        faults().awaitRecovery(controlPlane(1));
        apply();
        assertThat(hosts.onHost(dead, "cat /etc/shop/motd")).isEqualTo("open");
    }
}
