package dev.kubeone.lab.chain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.steps.scripts.Script;

/** The scripts that restart and replace static pods wait neither for the kubelet's back-off nor for an API that it never reached. */
final class RestartStaticPods extends Scenario {
    /** The kubelet would wait 40 seconds before the fourth restart, and longer than a step waits before the sixth. */
    private static final String RESTART_OFTEN = """
            began=$(date +%s)
            for _ in 1 2 3 4; do
              respawn kube-scheduler
              wait_until 120 "the scheduler" all_run kube-scheduler
              echo "process $(processes_of kube-scheduler)"
            done
            journalctl -u kubelet --since "@$began" | grep -o 'back-off [0-9a-z]* restarting failed container=kube-scheduler'
            """;
    /** As after a reboot during an upgrade, the kubelet starts while its API server cannot. */
    private static final String REPLACE_WITHOUT_API = """
            manifests=/etc/kubernetes/manifests own_node=$HOSTNAME working=$(mktemp -d)
            cp -a $manifests/. "$working"
            systemctl stop kubelet
            stop_processes kube-apiserver
            sed -i 's/^    - kube-apiserver$/&\\n    - --no-such-flag/' $manifests/kube-apiserver.yaml
            systemctl start kubelet
            wait_until 60 "the API server to fail" grep -rq no-such-flag /var/log/pods
            stop_static_pods etcd kube-apiserver
            echo "etcd processes: $(pgrep -cx etcd)"
            place "$working" etcd kube-apiserver
            """;

    @Override
    void run() {
        var restarts = onFirst(Script.file("kubelet/respawn.sh").text() + RESTART_OFTEN);
        assertThat(restarts.lines().filter(line -> line.startsWith("process ")).distinct())
                .hasSize(4);
        assertThat(restarts).contains("kubelet restarted").doesNotContain("back-off 40s");

        availability.expectOutage();
        var functions = Script.file("operation/upgrade/replace-pods.sh")
                .with("etcd/etcd.sh", "etcd/leadership.sh", "controlplane/out-of-service.sh", "kubelet/respawn.sh");
        assertThat(onFirst(functions.text() + REPLACE_WITHOUT_API))
                .contains("the kubelet has not stopped etcd kube-apiserver", "etcd processes: 0");
        faults().awaitRecovery(controlPlane(1));
    }
}
