package dev.kubeone.lab.chain;

import static org.assertj.core.api.Assertions.assertThat;

/** The endpoint moves from a virtual IP that no longer works to a load balancer, and gets another name. */
final class MoveFromDeadEndpoint extends Scenario {
    @Override
    void run() {
        availability.expectOutage();
        cluster.controlPlanes.forEach(host -> hosts.onHost(host, "systemctl stop api-endpoint-haproxy"));
        cluster.endpoint("host: " + cluster.address(0) + ", alternativeNames: [api.example.test]");

        assertThat(apply()).contains("remove the built-in API endpoint");

        var endpoint = cluster.address(0) + ":6443";
        var server = "server: https://" + endpoint;
        assertThat(hosts.onHost(hosts.worker(1), "cat /etc/kubernetes/kubelet.conf"))
                .contains(server);
        for (var host : cluster.controlPlanes) {
            assertThat(
                            hosts.onHost(
                                    host,
                                    "grep server: /etc/kubernetes/admin.conf; openssl s_client -connect 127.0.0.1:6443 </dev/null 2>/dev/null | openssl x509 -noout -ext subjectAltName"))
                    .contains(server, "DNS:api.example.test");
        }
        assertThat(kubectl("-n kube-public get configmap cluster-info -o yaml")).contains(server);
        assertThat(kubectl("-n kube-system get configmap kube-proxy -o yaml")).contains(server);
        assertThat(kubectl("-n kube-system get configmap kubeadm-config -o yaml"))
                .contains("controlPlaneEndpoint: " + endpoint);
        assertThat(BreakEndpointUnits.holders(hosts, cluster)).isEmpty();
    }
}
