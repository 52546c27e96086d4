package dev.kubeone.lab.chain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.lab.HostScan;
import java.util.List;

/** A cluster without an API is reset, and its dead hosts are finished later. */
final class ResetWithDeadHosts extends Scenario {
    @Override
    void run() {
        var dead = cluster.controlPlanes.subList(1, 3);

        assertThat(client("start-reset", "-y", "--remove-binaries")
                        .mustExit(DONE_IN_PART)
                        .output())
                .contains(dead)
                .containsPattern("the host is (still )?unreachable")
                .doesNotContain("drain the node");
        assertThat(List.of(controlPlane(1), cluster.workers.get(0)))
                .flatMap(new HostScan(hosts)::findingsWithPackages)
                .isEmpty();

        dead.forEach(host -> hosts.lab("start", host));
        succeed("start-reset", "-y", "--remove-binaries");
        assertThat(dead).flatMap(new HostScan(hosts)::findingsWithPackages).isEmpty();
    }

    @Override
    boolean endsHealthy() {
        return false;
    }
}
