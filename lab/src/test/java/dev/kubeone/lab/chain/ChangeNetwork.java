package dev.kubeone.lab.chain;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;

/** kube-proxy changes to nftables, first on a host that cannot run it. Then the pod subnet grows, and a node joins in the new part. */
final class ChangeNetwork extends Scenario {
    private static final String MODE = "curl -s 127.0.0.1:10249/proxyMode";
    private static final String CHAINS =
            "for save in ip{,6}tables-{nft,legacy}-save; do $save 2>/dev/null; done | grep -o 'KUBE-[A-Z0-9-]*' | sort -u";

    /** Only the process that created such a table can change it. */
    private static final String TAKE_TABLE = "systemd-run --unit=take-table bash -c"
            + " '{ echo \"add table ip kube-proxy { flags owner; }\"; sleep infinity; } | nft -i'";

    /** Logs each request, except those during the host's own change of mode. */
    private static final String REQUESTS = """
            cat >/run/requests.sh <<'END'
            changing() { compgen -G '/run/systemd/units/*SwitchKubeProxy*' >/dev/null; }
            while sleep 0.5; do
              if changing; then continue; fi
              if curl -fs --max-time 5 -o /dev/null http://%s/hostname; then echo ok; elif ! changing; then date; fi
            done >/run/requests.log
            END
            systemd-run --unit=requests bash /run/requests.sh
            """;

    @Override
    void run() {
        kubectl("run web --image=docker.io/library/busybox:1.35 --overrides='{\"spec\": {\"nodeName\": \""
                + hosts.worker(1) + "\"}}' -- httpd -f -h /etc");
        kubectl("expose pod web --port 80");
        kubectl("wait --for=condition=Ready --timeout=60s pod/web");
        var service = kubectl("get service web -o jsonpath={.spec.clusterIP}");
        var nodes = cluster.all();
        var others = nodes.subList(1, nodes.size());
        nodes.forEach(host -> hosts.onHost(
                host, "curl -fs --retry 10 --retry-all-errors --max-time 2 http://" + service + "/hostname"));
        others.forEach(host -> hosts.onHost(host, REQUESTS.formatted(service)));

        cluster.change("clusterNetwork: {kubeProxy: {iptables: null, nftables: {}}}");
        onFirst(TAKE_TABLE);
        assertThat(shown(PARKED, "apply", "-y"))
                .contains("NodePorts do not respond on 127.0.0.1", "has returned to iptables mode");
        nodes.forEach(host -> assertThat(hosts.onHost(host, MODE)).as(host).isEqualTo("iptables"));
        cancel();
        onFirst("systemctl stop take-table");
        onFirst(REQUESTS.formatted(service));

        killingAt(List.of("SwitchKubeProxy"), "apply");
        for (var host : nodes) {
            assertThat(hosts.onHost(host, MODE)).as(host).isEqualTo("nftables");
            assertThat(hosts.onHost(host, CHAINS).lines())
                    .as(host)
                    .isSubsetOf("KUBE-FIREWALL", "KUBE-KUBELET-CANARY", "KUBE-IPTABLES-HINT");
        }

        growSubnet();
        for (var host : nodes) {
            assertThat(hosts.onHost(host, "systemctl stop requests; cat /run/requests.log")
                            .lines())
                    .as("requests through " + host)
                    .hasSizeGreaterThan(50)
                    .containsOnly("ok");
        }
        kubectl("delete pod/web service/web --now");
    }

    /** Ranges are assigned from the lowest address, so a subnet that grows downward has its next node in the new part. */
    private void growSubnet() {
        // lab/lib/settings.sh must list it, or traffic to a new node's pods leaves the lab.
        cluster.change("clusterNetwork: {podSubnet: 10.240.0.0/13}");
        hosts.onHost(hosts.worker(1), "ip route add 10.241.7.0/24 dev eth0");
        assertThat(shown(BLOCKED, "plan")).contains("route to 10.241.7.0/24", "GrownSubnetFree");
        hosts.onHost(hosts.worker(1), "ip route del 10.241.7.0/24");

        var joining = hosts.worker(2);
        hosts.lab(Map.of("LAB_ROLE", "worker"), "host", "up", joining, cluster.address(5));
        cluster.workers.add(joining);
        assertThat(shown(0, "apply", "-y")).doesNotContain("drain");
        assertThat(kubectl("get node " + joining + " -o jsonpath={.spec.podCIDR}"))
                .startsWith("10.240.");
        assertThat(hosts.onHost(joining, MODE)).isEqualTo("nftables");
        assertThat(kubectl("-n kube-system get configmaps kube-proxy kubeadm-config -o jsonpath='{.items[*].data}'"))
                .contains("10.240.0.0/13")
                .doesNotContain("10.244.0.0/16");
        cluster.all()
                .forEach(host -> assertThat(hosts.onHost(host, "iptables-save"))
                        .as(host)
                        .contains("10.240.0.0/13")
                        .doesNotContain("10.244.0.0/16"));
    }
}
