package dev.kubeone.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.model.plan.PlannedStepBuilder;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.testing.Tier;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Patch versions are published after the install, and the signing key expires and is replaced. The real apt and dnf install
 * them; the later versions are the mirror's binaries under another package version.
 */
@OnLabHosts
@Tag(Tier.NIGHTLY)
class ChangingRepositoryE2E {
    private static final String INSTALLED = "1.33.4";
    private static final Duration KEY_VALID = Duration.ofSeconds(45);

    @Test
    void aptFindsLaterVersionsAndFollowsTheSigningKey() {
        try (var hosts = new LabHosts(1, 0);
                var repository = new LabRepository(hosts, "apt");
                var product = new InProcess("changing", Checkout.outputs())) {
            repository.change("publish", INSTALLED);
            repository.change("publish", "1.34.3");
            var host = new Host(hosts, repository, product, "dpkg-query -W -f '${Version}'");
            repository.change("expire", Long.toString(KEY_VALID.toSeconds()));
            var expired = Instant.now().plus(KEY_VALID).plusSeconds(1);
            host.run("ConfigureRepositories", INSTALLED);
            repository.change("extend", "v1.34");
            host.install(INSTALLED);
            assertThat(host.installed("cri-tools")).startsWith("1.33.0");

            repository.change("publish", INSTALLED, "1.33.5");
            Awaitility.await("the key to expire")
                    .atMost(KEY_VALID.plusSeconds(5))
                    .until(() -> Instant.now().isAfter(expired));
            host.install("1.33.5");
            assertThat(product.said())
                    .as("only the repository of 1.34 serves the extended key")
                    .anyMatch(line -> line.contains("EXPKEYSIG"))
                    .contains("kubeone: changed /etc/apt/keyrings/kubeone-kubernetes.gpg renewed");

            repository.change("replace");
            repository.change("publish", INSTALLED, "1.33.6");
            host.install("1.33.6");

            assertThatThrownBy(() -> host.install("1.33.7"))
                    .hasMessageContaining("no package source on the host provides kubelet=1.33.7-*");

            repository.change("replace");
            repository.change("expire", "1");
            Awaitility.await("the new key to expire")
                    .atMost(KEY_VALID)
                    .untilAsserted(() -> assertThatThrownBy(() -> host.install("1.33.7"))
                            .hasMessageContaining("Release.key has expired, and no renewed copy was found"));
        }
    }

    @Test
    void dnfFindsLaterVersionsAndFollowsTheSigningKey() {
        try (var hosts = LabHosts.with("dnf", 1, 0);
                var repository = new LabRepository(hosts, "dnf");
                var product = new InProcess("changing", Checkout.outputs())) {
            repository.change("publish", INSTALLED);
            repository.change("rpms");
            var host = new Host(hosts, repository, product, "rpm -q --qf '%{VERSION}'");
            host.run("ConfigureRepositories", INSTALLED);
            host.install(INSTALLED);
            assertThat(host.installed("cri-tools")).isEqualTo("1.33.0");

            repository.change("publish", INSTALLED, "1.33.5");
            repository.change("replace");
            repository.change("rpms");
            host.install("1.33.5");
        }
    }

    /** Runs steps of one install plan with other versions. A plan for those would be refused: they have no images. */
    private static final class Host {
        private final LabHosts hosts;
        private final InProcess product;
        private final String query;
        private final KubeOneCluster manifest;
        private final Plan plan;
        private int runs;

        /** @param query prints the version of the package that follows it */
        Host(LabHosts hosts, LabRepository repository, InProcess product, String query) {
            this.hosts = hosts;
            this.product = product;
            this.query = query;
            manifest = product.manifest(repository.manifest("changing", INSTALLED));
            plan = product.plan(RunKind.INSTALL, manifest);
            assertThat(plan.blockers()).isEmpty();
        }

        void install(String version) {
            run("InstallKubernetes", version);
            assertThat(installed("kubelet")).startsWith(version);
        }

        String installed(String name) {
            return hosts.onHost(hosts.controlPlane(1), query + " " + name);
        }

        void run(String name, String version) {
            var step = plan.steps()
                    .filter(each -> each.name().equals(name))
                    .findFirst()
                    .orElseThrow();
            var inputs = new HashMap<>(step.inputs());
            inputs.replace("KUBERNETES_VERSION", version);
            runs++;
            product.run(
                    manifest, PlannedStepBuilder.builder(step).inputs(inputs).build(), "run" + runs, runs);
        }
    }
}
