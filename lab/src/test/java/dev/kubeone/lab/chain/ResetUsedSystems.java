package dev.kubeone.lab.chain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.lab.HostScan;

/** A reset returns the hosts' own settings, and removes Calico's traces without waiting for the pod network. */
final class ResetUsedSystems extends Scenario {
    /** What Calico leaves on a node, and a plugin that records the calls that kubeadm causes. Calico's then waits for the API. */
    private static final String CALICO = """
            set -e
            iptables -A FORWARD -m comment --comment cali:S93hcgKJrXEqnTfs -m mark --mark 0x10000/0x10000 -j ACCEPT
            nft add table arp calico-arp
            mkdir -p /var/log/calico/cni /run/nodeagent
            mv /opt/cni/bin/flannel /root/flannel
            printf '%s\\n' '#!/bin/sh' 'pgrep -x kubeadm >/dev/null && echo $CNI_COMMAND >>/root/cni-calls' 'exec /root/flannel' >/opt/cni/bin/flannel
            chmod +x /opt/cni/bin/flannel
            touch /root/cni-calls
            """;

    @Override
    void run() {
        onFirst(CALICO);

        succeed("start-reset", "-y", "--remove-binaries");

        assertThat(file("theirs.txt")).hasContent(InstallOnUsedSystems.theirs(hosts));
        assertThat(onFirst("cat /root/cni-calls")).doesNotContain("DEL");
        assertThat(cluster.controlPlanes)
                .flatMap(new HostScan(hosts)::findingsWithPackages)
                .isEmpty();
        assertThat(hosts.onHost(controlPlane(2), "rpm -qa 'kube*' 'containerd*'"))
                .isBlank();
    }

    @Override
    boolean endsHealthy() {
        return false;
    }
}
