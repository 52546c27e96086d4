package dev.kubeone.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.testing.NeedsLab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Runs a script written for KubeOne with the shipped {@code kubeone} launcher and a simulated host. */
@NeedsLab
@ResourceLock(LabHosts.USUAL)
class KubeOneLauncherIT {
    @TempDir
    Path folder;

    @Test
    void aScriptInstallsChecksAndResetsACluster() throws IOException {
        try (var site = new SimulatedSite(folder)) {
            site.startWorker("signatures");

            var applied = site.kubeone("-m", "kubeone.yaml", "-v", "apply", "-y", "--backup", "prod.tar.gz")
                    .mustSucceed();

            assertThat(applied.output()).contains(Checkout.CLIENT + " kubeconfig prod");
            for (var name : List.of("prod-kubeconfig", "prod.tar.gz")) {
                assertThat(Files.getPosixFilePermissions(folder.resolve(name)))
                        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
            }
            assertThat(folder.resolve("prod-kubeconfig")).content().contains("kind: Config");
            assertThat(Program.run(
                                    Map.of(),
                                    "tar",
                                    "-tzf",
                                    folder.resolve("prod.tar.gz").toString())
                            .mustSucceed()
                            .output())
                    .contains("pki/ca.key");
            assertThat(site.kubeone("status").mustSucceed().output()).contains("prod: healthy");
            assertThat(site.kubeone("reset", "-y").mustSucceed().output()).contains("prod: reset");
        }
    }

    @Test
    void manifestOutputsAndCredentialsMayComeFromProcessSubstitution() {
        var script = """
                "$0" config dump \\
                  -m <(echo '{apiVersion: kubeone.k8c.io/v1beta2, kind: KubeOneCluster, versions: {kubernetes: 1.36.3},
                    cloudProvider: {none: {}}}') \\
                  -t <(echo '{"kubeone_hosts": {"value": {"control_plane":
                    {"cluster_name": "piped", "public_address": ["192.0.2.77"], "ssh_user": "op"}}}}') \\
                  -c <(echo 'HCLOUD_TOKEN: unused')
                """;

        var dumped = Program.run(Map.of(), "bash", "-c", script, Checkout.KUBEONE.toString());

        assertThat(dumped.mustSucceed().output()).contains("name: piped", "192.0.2.77");
    }
}
