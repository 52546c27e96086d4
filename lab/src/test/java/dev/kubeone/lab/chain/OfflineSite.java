package dev.kubeone.lab.chain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.lab.ChangingCluster;
import dev.kubeone.lab.LabBundle;
import dev.kubeone.lab.LabCluster;
import dev.kubeone.lab.Program;
import java.util.Map;

/** Hosts without internet access, whose sudo requires a password. */
record OfflineSite(LabCluster lab, ChangingCluster cluster) {
    static final String PASSWORD = "mark3r of a 'sudo' $password";

    private static final String CHART = """
            mkdir -p idle/templates
            printf '%s\\n' 'apiVersion: v2' 'name: idle' 'version: 1.0.0' >idle/Chart.yaml
            cat >idle/templates/idle.yaml <<'END'
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: idle}
            spec:
              selector: {matchLabels: {app: idle}}
              template:
                metadata: {labels: {app: idle}}
                spec:
                  terminationGracePeriodSeconds: 1
                  containers: [{name: idle, image: "registry.k8s.io/pause:{{ .Values.tag }}"}]
            END
            tar -czf "$1" idle
            """;

    /** Creates one bundle for the install and the upgrade. Only the chart has the image pause:3.10. */
    void createBundle() {
        Program.run(
                        Map.of(),
                        "env",
                        "-C",
                        lab.folder().toString(),
                        "bash",
                        "-ec",
                        CHART,
                        "-",
                        LabBundle.DISTRIBUTION.resolveSibling("idle-1.0.0.tgz").toString())
                .mustSucceed();
        cluster.change("""
                helmReleases:
                - {releaseName: idle, namespace: default, chartURL: "https://pkgs.k8s.io/idle-1.0.0.tgz", wait: true, values: [{inline: {tag: "3.10"}}]}
                packageSources:
                  bundle:
                    file: demo.bundle
                    systems: [debian-bookworm]
                    images: ["registry.k8s.io/pause:3.10.1", "docker.io/library/busybox:1.35"]
                    packages: {debian-bookworm: %s}
                """.formatted(LabBundle.DISTRIBUTION));
        cluster.version(Chain.NEWEST);
        System.out.println(LabBundle.create(cluster, "--from", Chain.CURRENT));
    }

    void requirePassword(String host) {
        Program.run(
                        Map.of(),
                        "docker",
                        "exec",
                        host,
                        "bash",
                        "-ec",
                        "chpasswd <<<\"op:$1\"; echo 'op ALL=(ALL) ALL' >/etc/sudoers.d/op",
                        "-",
                        PASSWORD)
                .mustSucceed();
    }

    void usePassword(String password) {
        cluster.changeHosts("sudoPassword: 'file:"
                + LabCluster.write(lab.folder().resolve("sudo-password"), password + "\n") + "'");
    }

    void assertNothingWasDownloaded() {
        assertThat(lab.attemptsAcrossAirGap())
                .as("connections across the air gap")
                .isEmpty();
    }
}
