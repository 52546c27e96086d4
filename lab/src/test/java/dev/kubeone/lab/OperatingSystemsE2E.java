package dev.kubeone.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.testing.Tier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Installs, upgrades and resets one cluster of Ubuntu 24.04, Ubuntu 22.04, Debian 13 and a dnf-based host, with
 * pre-existing firewalls and container runtimes.
 */
@OnLabHosts
@Chained
@Tag(Tier.HOSTS)
class OperatingSystemsE2E {

    private static final String FROM = "1.33.4";
    private static final String TO = "1.34.3";
    private static final String REPLACE = "hostPolicy: {containerRuntimes: replace}\n";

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

    private static LabCluster cluster;
    private static LabHosts hosts;
    private static List<String> workers;
    private static List<String> before;

    @BeforeAll
    static void hosts() {
        hosts = new LabHosts(1, 3, "noble jammy trixie dnf");
        cluster = new LabCluster(hosts, Map.of());
        workers = List.of(hosts.worker(1), hosts.worker(2), hosts.worker(3));
        hosts.onHost(hosts.controlPlane(1), UFW);
        hosts.onHost(hosts.controlPlane(1), "sed -i '1i MaxSessions 1' /etc/ssh/sshd_config && systemctl restart ssh");
        hosts.onHost(hosts.worker(1), DOCKER);
        hosts.onHost(hosts.worker(2), OWN_RUNTIME);
        hosts.onHost(hosts.worker(3), "dnf -q -y install toolbox && firewall-cmd --state");
        before = theirs();
    }

    @AfterAll
    static void remove() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    @Order(1)
    void thePlanShowsExistingState() {
        var refused = cluster.client("plan", "-m", manifest(FROM, "").toString());
        assertThat(refused.code()).as(refused.output()).isEqualTo(21);
        assertThat(refused.output())
                .contains(
                        "w-2: installing the containerd package would remove runc",
                        "w-3: installing the containerd package would remove podman, runc, toolbox");

        assertThat(cluster.client("plan", "-m", manifest(FROM, REPLACE).toString())
                        .mustSucceed()
                        .output())
                .contains(
                        "cp-1: ufw is active",
                        "w-3: firewalld is active",
                        "w-3: podman will be removed",
                        "w-1: Docker remains installed",
                        "docker.sources instead of adding a duplicate source",
                        "held again: containerd.io",
                        "settings for that registry until a reset",
                        "zramswap.service");
        assertThat(theirs()).isEqualTo(before);
    }

    @Test
    @Order(2)
    void theyAreInstalledAndUpgraded() {
        install();
        UpgradedCluster.assertEveryHostAt(cluster, FROM, List.of(hosts.controlPlane(1)), workers);
        assertThat(cluster.install(manifest(FROM, REPLACE)).mustSucceed().output())
                .containsIgnoringCase("nothing to do");

        try (var client = cluster.startUpgrade(manifest(TO, REPLACE))) {
            client.await(Duration.ofMinutes(15)).mustSucceed();
        }

        UpgradedCluster.assertEveryHostAt(cluster, TO, List.of(hosts.controlPlane(1)), workers);
        cluster.client("drift", "systems").mustSucceed();
    }

    @Test
    @Order(3)
    void aResetKeepsPreExistingState() {
        install();

        cluster.client(
                        "start-reset",
                        "-y",
                        "--remove-binaries",
                        "-m",
                        manifest(TO, REPLACE).toString())
                .mustSucceed();

        assertThat(theirs()).isEqualTo(before);
        for (var host : List.of(hosts.controlPlane(1), hosts.worker(2), hosts.worker(3))) {
            assertThat(new HostScan(hosts).findingsWithPackages(host)).as(host).isEmpty();
        }
        assertThat(hosts.onHost(hosts.worker(3), "rpm -qa 'kube*' 'containerd*'"))
                .isBlank();
    }

    private static void install() {
        cluster.once(() -> cluster.install(manifest(FROM, REPLACE)).mustSucceed());
    }

    private static Path manifest(String version, String policy) {
        return cluster.write("systems", hosts.manifest("systems").replace(TO, version) + REGISTRY + policy);
    }

    private static List<String> theirs() {
        return Stream.concat(Stream.of(hosts.controlPlane(1)), workers.stream())
                .map(host -> hosts.onHost(host, THEIRS))
                .toList();
    }
}
