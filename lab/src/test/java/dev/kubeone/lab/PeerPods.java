package dev.kubeone.lab;

import static org.assertj.core.api.Assertions.assertThat;

/** A user's workload with a pod on every node, which checks the pod network independently of the product. */
record PeerPods(ChangingCluster cluster) {
    private static final String IMAGE = "docker.io/library/busybox:1.35";

    void deploy() {
        cluster.kubectl("""
                apply -f - <<'END'
                apiVersion: apps/v1
                kind: DaemonSet
                metadata: {name: peer}
                spec:
                  selector: {matchLabels: {app: peer}}
                  template:
                    metadata: {labels: {app: peer}}
                    spec:
                      terminationGracePeriodSeconds: 1
                      tolerations: [{key: node-role.kubernetes.io/control-plane}]
                      containers: [{name: peer, image: "%s", command: [sleep, "86400"]}]
                END
                """.formatted(IMAGE));
        awaitReady();
    }

    private void awaitReady() {
        cluster.kubectl("rollout status daemonset/peer --timeout=120s");
    }

    /** Also needs the scheduler, and the API server's connection to a kubelet. */
    void assertReachableFromANewPod() {
        awaitReady();
        cluster.kubectl("run new --image=" + IMAGE
                + " --overrides='{\"spec\": {\"tolerations\": [{\"operator\": \"Exists\"}]}}' -- sleep 600");
        cluster.kubectl("wait --for=condition=Ready --timeout=120s pod/new");
        var peers = cluster.kubectl("get pods -l app=peer -o 'jsonpath={.items[*].status.podIP}'");
        assertThat(peers.split(" ")).hasSize(cluster.controlPlanes.size() + cluster.workers.size());
        cluster.kubectl("exec new -- sh -ec 'for peer in " + peers + "; do ping -c 1 -W 10 $peer; done'");
        cluster.kubectl("delete pod new --force");
    }
}
