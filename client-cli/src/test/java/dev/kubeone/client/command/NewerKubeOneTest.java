package dev.kubeone.client.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.client.Samples;
import dev.kubeone.client.run.Kubeconfigs;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.messages.AddonScope;
import dev.kubeone.model.plan.DriftKind;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;

/** The fields, commands and flags that KubeOne 1.15 added. */
class NewerKubeOneTest extends CommandCase {
    @Test
    void acceptsItsFields() throws IOException {
        Files.writeString(
                folder.resolve("authentication.yaml"),
                "apiVersion: apiserver.config.k8s.io/v1\nkind: AuthenticationConfiguration\n");
        Files.writeString(
                folder.resolve("kubeone.yaml"),
                MANIFEST.replace("clusterNetwork:\n", "clusterNetwork:\n  clusterDNS: [10.96.0.53]\n") + """
                journald: {systemMaxUse: 2G}
                features:
                  nodeLocalDNS: {deploy: false}
                  authenticationConfiguration: {enable: true, configFilePath: authentication.yaml}
                """);

        assertThat(run("config", "dump")).isZero();
        assertThat(out()).contains("systemMaxUse: 2G", "10.96.0.53", "configFilePath: authentication.yaml");
    }

    @Test
    void addonsApplyReconcilesOnlyTheNamedAddons() {
        cluster.plans(Samples.plan(), Samples.nothingToDo());

        assertThat(run("addons", "apply", "-y", "--name", "metrics-server"))
                .as(this::err)
                .isZero();

        var options = new Kubeconfigs(server()).requestOf("prod").options();
        assertThat(options.fix()).containsExactly(DriftKind.addons);
        assertThat(options.as(AddonScope.class).onlyAddons()).containsExactly("metrics-server");
        assertThat(run("addons", "apply", "-y", "--name", "ingress")).isEqualTo(FailureKind.USAGE.exitCode());
    }

    @Test
    void aProviderLimitsTheCloudImages() {
        assertThat(run("config", "images", "list", "-k", "1.34.4", "--provider", "hetzner"))
                .isZero();

        assertThat(out()).contains("hcloud", "kube-apiserver", "calico").doesNotContain("aws", "azure");
        assertThat(run("mirror-images", "registry.example.com", "-k", "1.34.4", "--provider", "moon", "--dry-run"))
                .isEqualTo(FailureKind.USAGE.exitCode());
    }

    @Test
    void aResetDoesNotPretendToDeleteTheControlPlanesMachines() {
        assertThat(run("reset", "-y", "--destroy-control-plane")).isEqualTo(FailureKind.USAGE.exitCode());

        assertThat(err()).contains("nothing was changed", "delete the machines");
    }
}
