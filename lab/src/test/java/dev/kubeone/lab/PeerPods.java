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
                      containers: [{name: peer, image: "%s", command: [httpd, -f, -h, /etc]}]
                ---
                apiVersion: v1
                kind: Service
                metadata: {name: peer}
                spec: {selector: {app: peer}, ports: [{port: 80}], ipFamilyPolicy: PreferDualStack}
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
                        + " -o 'jsonpath={.items[*].status.podIPs[*].ip}'"))
                .toList();
        var families = cluster.isDualStack() ? "[0-9.]+ fd01:[0-9a-f:]+" : "[0-9.]+";
        assertThat(peers).as("one address of each family on each node").allMatch(address -> address.matches(families));
        cluster.kubectl(
                "exec new -- sh -ec 'for peer in " + String.join(" ", peers) + "; do ping -c 1 -W 10 $peer; done'");
        if (cluster.isDualStack()) {
            assertBothFamiliesOfTheService();
        }
        cluster.kubectl("delete pod new --force");
    }

    private void assertBothFamiliesOfTheService() {
        var addresses = cluster.kubectl("get service peer -o 'jsonpath={.spec.clusterIPs[*]}'");
        assertThat(addresses).matches("[0-9.]+ fd02:[0-9a-f:]+");
        assertThat(cluster.kubectl("exec new -- nslookup peer.default.svc.cluster.local"))
                .contains(addresses.split(" "));
        for (var node : cluster.all()) {
            var pod = cluster.kubectl("get pods -l app=peer -o name --field-selector spec.nodeName=" + node)
                    .strip();
            cluster.kubectl("exec " + pod + " -- sh -ec 'for address in " + addresses
                    + "; do for try in 1 2 3 4 5 6 7 8; do nc -w 10 $address 80 -e true; done; done'");
        }
    }
}
