package dev.kubeone.lab.chain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.lab.UpgradedCluster;
import java.util.List;
import java.util.regex.Pattern;

/** A reboot of the only worker node names what stops it, and its advice returns the node to service. */
final class StopReboots extends Scenario {
    private static final String WORKLOAD = """
            {apiVersion: apps/v1, kind: Deployment, metadata: {name: pair}, spec: {replicas: 2, selector: {matchLabels: {app: pair}},
              template: {metadata: {labels: {app: pair}}, spec: {terminationGracePeriodSeconds: 1, initContainers: [{name: slow, image: "busybox:1.35", command: [sleep, "5"]}],
                containers: [{name: pause, image: "registry.k8s.io/pause:3.10.1"}]}}}}
            ---
            {apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: pair}, spec: {minAvailable: 1, selector: {matchLabels: {app: pair}}}}
            """;

    private String host;

    @Override
    void run() {
        host = hosts.worker(1);
        cancelABlockedDrain();

        hosts.onHost(host, "systemctl disable kubelet");
        var refusal = reboot(BLOCKED);
        assertThat(refusal).contains("kubelet would not start after a reboot");
        hosts.onHost(host, advice(refusal, "on the host, run "));

        availability.expectFailureOf(host);
        failTheWorkloadGate();
        cluster.change("hooks: {afterDrain: [{name: disable, script: systemctl disable kubelet}]}");
        var parked = reboot(PARKED);
        assertThat(parked).contains("found on the host: kubelet is not running, and its unit is disabled");
        cancel();
        cluster.change("hooks: null");
        hosts.onHost(host, advice(parked, "on the host, run "));
        returnWithALoopbackResolver();
    }

    private void cancelABlockedDrain() {
        create(WORKLOAD);
        kubectl("rollout status deployment/pair --timeout=90s");
        cluster.change("drain: {waitSeconds: 2, notifySeconds: 1, retrySeconds: 1}");

        assertThat(reboot(PARKED))
                .contains("budget default/pair (minAvailable 1) will block the drain of " + host, host + "/DrainNode");
        cancel();

        assertThat(kubectl("get nodes")).doesNotContain("SchedulingDisabled");
        kubectl("delete poddisruptionbudget/pair");
        cluster.change("drain: null");
    }

    private void failTheWorkloadGate() {
        kubectl("rollout status deployment/pair --timeout=90s");
        cluster.change("hooks: {afterUncordon: [{name: stop, script: systemctl stop kubelet}]}");
        try (var client = start("reboot", "-y", "--hosts", host)) {
            UpgradedCluster.await(
                    client,
                    "the diagnosis",
                    () -> client.text().contains("found on " + host + ": kubelet is not running"));
            hosts.onHost(host, "systemctl start kubelet");
            assertThat(finish(client).mustSucceed().output()).contains("Deployment default/pair has 0 of 2 replicas");
        }
        cluster.change("hooks: null");
        kubectl("delete deployment/pair");
    }

    private void returnWithALoopbackResolver() {
        var summary = lab.client("watch", cluster.name()).output();
        assertThat(summary).contains("Left behind on " + host + ": the node is still cordoned");
        kubectl("wait node " + host + " --for=condition=Ready --timeout=60s");
        hosts.onHost(host, "cp /etc/resolv.conf /etc/resolv.good; echo 'nameserver 127.0.0.1' >/etc/resolv.conf");

        var command = advice(summary, "to resolve it: +kubeone-client ") + " -y";
        try (var client = lab.startClient(List.of(command.split(" ")))) {
            UpgradedCluster.await(
                    client, "the diagnosis", () -> client.text().contains("/etc/resolv.conf lists the host itself"));
            assertThat(kubectl("get node " + host)).contains("SchedulingDisabled");
            hosts.onHost(host, "mv /etc/resolv.good /etc/resolv.conf");
            finish(client).mustSucceed();
        }
        assertThat(kubectl("get nodes")).doesNotContain("SchedulingDisabled");
    }

    private String reboot(int exitCode) {
        return client("reboot", "-y", "--hosts", host).mustExit(exitCode).output();
    }

    private static String advice(String output, String before) {
        var command = Pattern.compile(before + "([^;\\n]+)").matcher(output);
        assertThat(command.find()).as(output).isTrue();
        return command.group(1);
    }
}
