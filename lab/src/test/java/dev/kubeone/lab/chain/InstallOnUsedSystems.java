package dev.kubeone.lab.chain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.lab.LabCluster;
import dev.kubeone.lab.LabHosts;
import java.util.stream.Collectors;

/** The plan reports the hosts' firewalls, container runtimes and missing tools. Runtimes are replaced only on request. */
final class InstallOnUsedSystems extends Scenario {
    private static final String REGISTRY = """
            containerRuntime: {containerd: {registries: {registry.example.test: {mirrors: ["https://mirror.example.test"]}}}}
            """;

    /** The lab's kernel may lack the modules for ufw logging and IPv6 rules. */
    private static final String UFW =
            "sed -i s/IPV6=yes/IPV6=no/ /etc/default/ufw; ufw logging off; ufw allow 22/tcp; ufw --force enable";

    /** Installs an old, held containerd.io package with a registry configuration, and a stub for dockerd. */
    private static final String DOCKER = """
            set -e
            curl -fsSL https://download.docker.com/linux/ubuntu/gpg -o /etc/apt/keyrings/docker.asc
            printf '%s\\n' 'Types: deb' 'URIs: https://download.docker.com/linux/ubuntu' 'Suites: jammy' 'Components: stable' \\
              'Signed-By: /etc/apt/keyrings/docker.asc' >/etc/apt/sources.list.d/docker.sources
            apt-get -qq update
            NEEDRESTART_SUSPEND=1 apt-get -qq install 'containerd.io=1.*'
            apt-mark hold containerd.io
            ln -s true /usr/bin/dockerd
            mkdir -p /etc/containerd/certs.d/registry.example.test
            echo '# theirs' | tee /etc/containerd/certs.d/registry.example.test/{hosts.toml,ca.crt}
            """;

    /** Installs a package named like the distribution's runc, a sysctl limit higher than ours, and a swap service. */
    private static final String OWN_RUNTIME = """
            set -e
            mkdir -p /tmp/runc/DEBIAN
            printf '%s\\n' 'Package: runc' 'Version: 1' 'Architecture: all' 'Maintainer: lab' 'Description: runc' >/tmp/runc/DEBIAN/control
            dpkg-deb --build /tmp/runc && dpkg -i /tmp/runc.deb
            echo 'fs.inotify.max_user_watches = 4194304' >/etc/sysctl.d/50-theirs.conf
            echo '/swapfile none swap sw,nofail 0 0' >>/etc/fstab
            printf '%s\\n' [Service] ExecStart=true RemainAfterExit=yes [Install] WantedBy=multi-user.target >/etc/systemd/system/zramswap.service
            systemctl enable --now zramswap
            """;

    /** Prints a summary of all user-managed state for comparison. Each host has only some of these commands. */
    private static final String THEIRS = """
            exec 2>/dev/null
            find /etc/{apt/sources.list.d,apt/keyrings,yum.repos.d,containerd,sysctl.d,fstab} -type f | sort | xargs sha256sum
            ufw status verbose; firewall-cmd --list-all-zones; firewall-cmd --permanent --list-all-zones
            apt-mark showhold; grep '^[^#]' /etc/dnf/plugins/versionlock.list
            systemctl is-enabled zramswap; systemctl is-active containerd
            systemctl list-unit-files --state=masked --no-legend
            """;

    static String theirs(LabHosts hosts) {
        return hosts.names().stream().map(host -> hosts.onHost(host, THEIRS)).collect(Collectors.joining());
    }

    @Override
    void run() {
        hosts.onHost(controlPlane(3), UFW);
        onFirst("sed -i '1i MaxSessions 1' /etc/ssh/sshd_config && systemctl restart ssh");
        assertThat(onFirst(OWN_RUNTIME + "date --version; sudo --version")).contains("uutils", "sudo-rs");
        hosts.onHost(
                controlPlane(2),
                "dnf -q -y install toolbox && firewall-cmd --state && rm /usr/bin/{tar,cmp,diff,cpio,openssl}");
        hosts.onHost(hosts.worker(1), DOCKER);
        LabCluster.write(file("theirs.txt"), theirs(hosts));
        cluster.version(Chain.CURRENT);
        cluster.change(REGISTRY);

        assertThat(client("plan").mustExit(BLOCKED).output())
                .contains(
                        "cp-1: installing the containerd package would remove runc",
                        "cp-2: installing the containerd package would remove podman, runc, toolbox");
        assertThat(file("theirs.txt")).hasContent(theirs(hosts));

        cluster.change("hostPolicy: {containerRuntimes: replace}");
        assertThat(apply())
                .contains(
                        "cp-3: ufw is active",
                        "cp-2: firewalld is active",
                        "cp-2: podman will be removed",
                        "w-1: Docker remains installed",
                        "docker.sources instead of adding a duplicate source",
                        "held again: containerd.io",
                        "settings for that registry until a reset",
                        "zramswap.service",
                        "not installed: cmp, cpio, diff, openssl, tar",
                        "has not been tested on rocky 9.5 (" + controlPlane(2) + ")");
        assertThat(apply()).contains("Nothing to do").doesNotContain("has not been tested");
        data().writeData();
    }
}
