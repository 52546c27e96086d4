package dev.kubeone.lab.chain;

import static org.assertj.core.api.Assertions.assertThat;

/** After a reset, the worker node's own configuration is as it was before the install. */
final class ResetUsedHost extends Scenario {
    @Override
    void run() {
        succeed("start-reset", "-y", "--remove-binaries");

        assertThat(file("theirs.txt")).hasContent(hosts.onHost(hosts.worker(1), InstallOnUsedHost.THEIRS));
    }

    @Override
    boolean endsHealthy() {
        return false;
    }
}
