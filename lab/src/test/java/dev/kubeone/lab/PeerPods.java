package dev.kubeone.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;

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
                      tolerations: [{key: node-role.kubernetes.io/control-plane}, {key: only, operator: Exists}]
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
        // The pod of a removed node remains until the garbage collector deletes it.
        var peers = Stream.concat(cluster.controlPlanes.stream(), cluster.workers.stream())
                .map(node -> cluster.kubectl("get pods -l app=peer --field-selector spec.nodeName=" + node
                        + " -o 'jsonpath={.items[*].status.podIP}'"))
                .toList();
        assertThat(peers).as("one address on each node").allMatch(address -> address.matches("[0-9.]+"));
        cluster.kubectl(
                "exec new -- sh -ec 'for peer in " + String.join(" ", peers) + "; do ping -c 1 -W 10 $peer; done'");
        cluster.kubectl("delete pod new --force");
    }
}
