package dev.kubeone.lab.chain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.steps.render.Yaml;

/** A deleted namespace returns from the snapshot that a control plane's timer has taken. */
final class RestoreHostSnapshot extends Scenario {
    @Override
    void run() {
        var host = controlPlane(2);
        kubectl("create namespace precious");
        kubectl("-n precious create secret generic recipe --from-literal=spice=saffron");
        var revision = kubectl("-n precious get secret recipe -o jsonpath={.metadata.resourceVersion}");
        hosts.onHost(host, "touch -c -d yesterday /var/lib/kubeone-snapshots/*.db");
        hosts.onHost(host, "systemctl start control-plane-upkeep");
        var name = host + "-"
                + hosts.onHost(host, "ls /var/lib/kubeone-snapshots | tail -n 1")
                        .strip()
                        .replace(".db", "");
        kubectl("delete namespace precious");

        assertThat(lab.client("backup", "list", cluster.name()).mustSucceed().output())
                .containsPattern(name + " .*\\bhost\\b");
        availability.expectOutage();
        invariants.announceRestoreOf(Yaml.read("revision: " + revision));
        succeed("restore", "-y", name);

        assertThat(kubectl("-n precious get secret recipe -o jsonpath={.data.spice} | base64 -d"))
                .isEqualTo("saffron");
        kubectl("delete namespace precious");
    }
}
