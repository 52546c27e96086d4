package dev.kubeone.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kubeone.model.plan.RunKind;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Patch versions are published after the install, and the signing key expires and is replaced. The real apt and dnf install
 * them; the later versions are the mirror's binaries under another package version.
 */
@OnLabHosts.SideBySide
@ResourceLock(LabHosts.USUAL)
class ChangingRepositoryE2E {
    private static final Duration KEY_VALID = Duration.ofSeconds(45);

    private int runs;

    @Test
    void aptFindsLaterVersionsAndFollowsTheSigningKey() {
        try (var hosts = new LabHosts(1, 0);
                var repository = new LabRepository(hosts, "apt");
                var product = new InProcess("changing", Checkout.outputs())) {
            var host = new Host(hosts, repository, product, "dpkg-query -W -f '${Version}'");
            repository.change("publish", "1.33.4");
            repository.change("publish", "1.34.3");
            repository.change("expire", Long.toString(KEY_VALID.toSeconds()));
            var expired = Instant.now().plus(KEY_VALID).plusSeconds(1);
            run(host, "1.33.4", "ConfigureRepositories");
            repository.change("extend", "v1.34");
            run(host, "1.33.4", "InstallKubernetes");
            assertThat(host.installed("cri-tools")).startsWith("1.33.0");

            repository.change("publish", "1.33.4", "1.33.5");
            Awaitility.await("the key to expire")
                    .atMost(KEY_VALID.plusSeconds(5))
                    .until(() -> Instant.now().isAfter(expired));
            run(host, "1.33.5", "InstallKubernetes");
            assertThat(host.installed("kubelet")).startsWith("1.33.5");
            assertThat(product.said())
                    .as("only the repository of 1.34 serves the extended key")
                    .anyMatch(line -> line.contains("EXPKEYSIG"))
                    .contains("kubeone: changed /etc/apt/keyrings/kubeone-kubernetes.gpg renewed");

            repository.change("replace");
            repository.change("publish", "1.33.4", "1.33.6");
            run(host, "1.33.6", "InstallKubernetes");
            assertThat(host.installed("kubelet")).startsWith("1.33.6");

            assertThatThrownBy(() -> run(host, "1.33.7", "InstallKubernetes"))
                    .hasMessageContaining("no package source of the host offers kubelet=1.33.7-*");

            repository.change("replace");
            repository.change("expire", "1");
            assertThatThrownBy(() -> run(host, "1.33.7", "InstallKubernetes"))
                    .hasMessageContaining("Release.key has expired, and no renewed copy was found");
        }
    }

    @Test
    @Tag("long")
    void dnfFindsLaterVersionsAndFollowsTheSigningKey() {
        try (var hosts = new LabHosts(1, 0, "dnf");
                var repository = new LabRepository(hosts, "dnf");
                var product = new InProcess("changing", Checkout.outputs())) {
            var host = new Host(hosts, repository, product, "rpm -q --qf '%{VERSION}'");
            repository.change("publish", "1.33.4");
            repository.change("rpms");
            run(host, "1.33.4", "ConfigureRepositories", "InstallKubernetes");
            assertThat(host.installed("cri-tools")).isEqualTo("1.33.0");

            repository.change("publish", "1.33.4", "1.33.5");
            repository.change("replace");
            repository.change("rpms");
            run(host, "1.33.5", "InstallKubernetes");
            assertThat(host.installed("kubelet")).isEqualTo("1.33.5");
        }
    }

    /** @param query prints the version of the package that follows it */
    private record Host(LabHosts hosts, LabRepository repository, InProcess product, String query) {
        String installed(String name) {
            return hosts.onHost(hosts.controlPlane(1), query + " " + name);
        }
    }

    /** Runs these steps of the plan that installs a version. */
    private void run(Host host, String version, String... steps) {
        var manifest = host.product().manifest(host.repository().manifest("changing", version));
        var plan = host.product().plan(RunKind.INSTALL, manifest);
        assertThat(plan.blockers()).isEmpty();
        var chosen = plan.steps()
                .filter(step -> List.of(steps).contains(step.name()))
                .toList();
        assertThat(chosen).hasSameSizeAs(steps);
        runs++;
        chosen.forEach(step -> host.product().run(manifest, step, "run" + runs, runs));
    }
}
