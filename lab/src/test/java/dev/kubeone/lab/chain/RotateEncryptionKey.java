package dev.kubeone.lab.chain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.lab.ApiProbe;
import java.util.List;
import java.util.stream.Stream;

/** Replaces the encryption key on two control planes without a failed request. The worker is killed in the first phase. */
final class RotateEncryptionKey extends Scenario {
    @Override
    void run() {
        var before = onFirst(EncryptSecretsAndBackUp.KEYS).strip();

        try (var probe = new ApiProbe(hosts, 5)) {
            killingAt(List.of("InstallKeys"), "rotate", "encryption-key", "--to", "drop");
            System.out.println("  " + probe.summary());
            assertThat(probe.failed())
                    .as("load balancer log:%n%s", hosts.balancerLog())
                    .isEmpty();
        }

        var after = onFirst(EncryptSecretsAndBackUp.KEYS).strip();
        assertThat(after).hasSameSizeAs(before).isNotEqualTo(before);
        assertThat(Stream.of(before, after)
                        .filter((lab.history(cluster.name()) + lab.workerOutput() + lab.stateFiles())::contains))
                .isEmpty();
        cluster.controlPlanes.forEach(data()::assertData);
    }
}
