package dev.kubeone.steps.index;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.facts.CheckFact;
import dev.kubeone.model.facts.HostFacts.ClusterState;
import dev.kubeone.model.facts.HostFacts.Software;
import dev.kubeone.model.manifest.HostPolicy;
import dev.kubeone.model.manifest.HostPolicy.ContainerRuntimes;
import dev.kubeone.model.manifest.HostPolicy.Firewall;
import dev.kubeone.model.manifest.HostPolicy.Selinux;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.PackageSources;
import dev.kubeone.model.manifest.StaticWorkers;
import dev.kubeone.model.plan.Blocker;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.Example;
import dev.kubeone.steps.plan.FormerCluster;
import dev.kubeone.steps.planner.Planner;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The plan reports unmanaged software and settings before any host is changed. See docs/guides/existing-hosts.md. */
class ExistingHostsTest {
    private static final HostPolicy REPLACING =
            new HostPolicy(Firewall.disable, Selinux.permissive, ContainerRuntimes.replace);

    @Test
    void planShowsHostChanges() {
        var plan = plan(
                Example.manifest(),
                CheckFact.of("firewall.active", "ufw"),
                CheckFact.of("os.selinuxEnforcing", "enforcing"),
                CheckFact.of("os.swap", "/dev/zram0", "zramswap.service"),
                CheckFact.of("os.proxy", "http://192.0.2.1:3128"),
                CheckFact.of("kubelet.flags", "--v=4", "/etc/default/kubelet"),
                CheckFact.of("network.configs", "/etc/cni/net.d/00-flannel.conflist"),
                CheckFact.of("os.sysctls", "/etc/sysctl.d/zz-cis.conf", "net.ipv4.ip_forward=0"));

        assertThat(plan.blockers()).isEmpty();
        assertThat(plan.warnings())
                .contains(
                        "w-1: ufw is active: rules that allow the cluster's hosts and pods are added until a reset; other rules are unchanged",
                        "w-1: SELinux is enforcing; it is left unchanged",
                        "w-1: all services on the host use the proxy http://192.0.2.1:3128; cluster traffic will bypass it",
                        "w-1: swap on /dev/zram0 is disabled until a reset, along with zramswap.service",
                        "w-1: /etc/default/kubelet passes --v=4 to the kubelet; it is left unchanged",
                        "w-1: /etc/cni/net.d/00-flannel.conflist already configures a pod network; it is moved aside until a"
                                + " reset",
                        "w-1: /etc/sysctl.d/zz-cis.conf sets net.ipv4.ip_forward to 0, but a node needs 1; /etc/sysctl.d/zzz-kubeone.conf overrides it");
        assertThat(prepareOs(plan))
                .containsEntry("FIREWALL", "open")
                .containsEntry("SELINUX", "keep")
                .containsEntry("POD_NETWORKS", "/etc/cni/net.d/00-flannel.conflist");
        assertThat(prepareOs(plan).get("FIREWALL_RULES").lines())
                .containsExactly(
                        "host 192.0.2.11",
                        "host 192.0.2.12",
                        "host 192.0.2.13",
                        "host 192.0.2.14",
                        "pods 10.244.0.0/16");
    }

    @Test
    void removesDockerOnlyIfManifestAllows() {
        var docker = CheckFact.of("packages.conflicts", "docker.io");

        assertThat(blockers(plan(Example.manifest(), docker)))
                .containsExactly(
                        "w-1: installing the containerd package would remove docker.io and stop the containers running there → remove"
                                + " them from the host, or set hostPolicy.containerRuntimes: replace in the manifest");

        var replacing = plan(
                Example.manifest().toBuilder().hostPolicy(REPLACING).build(),
                docker,
                CheckFact.of("firewall.active", "firewalld"));
        assertThat(replacing.blockers()).isEmpty();
        assertThat(replacing.warnings())
                .contains(
                        "w-1: docker.io will be removed because the containerd package conflicts with it",
                        "w-1: firewalld is active: it is disabled until a reset");
        assertThat(prepareOs(replacing)).containsEntry("FIREWALL", "disable").containsEntry("SELINUX", "permissive");
    }

    @Test
    void aSourceOfTheSameAddressIsUsedAndNoSecondOneWritten() {
        var docker = CheckFact.of(
                "packages.sources",
                "/etc/apt/sources.list.d/docker.sources",
                "https://download.docker.com/linux/debian/ bookworm");

        var step = step(plan(Example.manifest(), docker), "ConfigureRepositories");

        assertThat(step.inputs())
                .containsEntry("CONTAINERD_LIST", "")
                .containsEntry("PRESENT_LISTS", "/etc/apt/sources.list.d/docker.sources");
        assertThat(step.inputs().get("KUBERNETES_LIST")).contains("pkgs.k8s.io");
        assertThat(step.reason()).contains("using the pre-existing /etc/apt/sources.list.d/docker.sources");
    }

    @Test
    void aSourceThatAptCannotReadIsNamed() {
        var broken =
                CheckFact.of("packages.sourcesError", "Type 'dep' is not known on line 1 in source list /etc/x.list");

        assertThat(blockers(plan(Example.manifest(), broken)))
                .singleElement()
                .satisfies(sentence ->
                        assertThat(sentence).contains("apt cannot read", "line 1 in source list /etc/x.list"));
    }

    @Test
    void aFlagThatNoKubeletKnowsIsNamedWithItsFile() {
        var flag = CheckFact.of("kubelet.flags", "--container-runtime=remote", "/etc/default/kubelet");

        assertThat(blockers(plan(Example.manifest(), flag)))
                .singleElement()
                .satisfies(sentence -> assertThat(sentence)
                        .contains(
                                "/etc/default/kubelet sets the kubelet flag --container-runtime=remote",
                                "kubelet 1.34 does not support"));
    }

    @Test
    void anAddressAndANameOfAnEarlierClusterAreNamedWithTheirFile() {
        var address = CheckFact.of("kubelet.flags", "--node-ip=192.168.56.10", "/etc/default/kubelet");
        var name = CheckFact.of("kubelet.flags", "--hostname-override=old", "/etc/default/kubelet");
        var own = CheckFact.of("kubelet.flags", "--node-ip=192.0.2.14", "/etc/default/kubelet");

        assertThat(blockers(plan(Example.manifest(), address)))
                .singleElement()
                .satisfies(sentence ->
                        assertThat(sentence).contains("--node-ip=192.168.56.10, but the host's address is 192.0.2.14"));
        assertThat(blockers(plan(Example.manifest(), name)))
                .singleElement()
                .satisfies(
                        sentence -> assertThat(sentence).contains("--hostname-override=old", "the node name is w-1"));
        assertThat(blockers(plan(Example.manifest(), own))).isEmpty();
    }

    @Test
    void aRuleThatClosesThePortsOfANodeIsNamed() {
        var rule = "-A INPUT -j REJECT --reject-with icmp-host-prohibited";

        assertThat(blockers(plan(
                        Example.manifest(),
                        CheckFact.of("firewall.filtered", "6443", rule),
                        CheckFact.of("firewall.filtered", "10250", rule))))
                .singleElement()
                .satisfies(sentence -> assertThat(sentence)
                        .startsWith("w-1: iptables blocks other hosts from port 10250 (" + rule + ")"));
    }

    @Test
    void aPortThatOtherHostsDoNotReachIsNamedWithThem() {
        var closed = CheckFact.of("firewall.closed", "10250", "no answer for cp-1, cp-2");

        assertThat(blockers(plan(Example.manifest(), closed)))
                .singleElement()
                .satisfies(sentence -> assertThat(sentence)
                        .startsWith("w-1: other hosts cannot connect to port 10250: no answer for cp-1, cp-2"));
        assertThat(blockers(plan(Example.manifest(), closed, CheckFact.of("firewall.active", "ufw"))))
                .as("ufw will be told to let them in")
                .isEmpty();
        assertThat(plan(Example.manifest(), CheckFact.of("firewall.closed", "", "systemd-run: not found"))
                        .warnings())
                .contains("w-1: could not check connectivity to the other hosts: systemd-run: not found");
    }

    @Test
    void limitsThatAreLargerThanOursStay() {
        var manifest = Example.manifest();
        var seen = Map.of("fs.inotify.max_user_watches", "9999999", "fs.inotify.max_user_instances", "128");
        var facts = Example.facts(
                manifest,
                f -> Example.with(f, f.machine().toBuilder().sysctl(seen).build()));

        var plan = Planner.plan(RunKind.INSTALL, Example.wanted(manifest, facts));

        assertThat(prepareOs(plan).get("SYSCTL_CONF"))
                .contains("fs.inotify.max_user_watches = 9999999", "fs.inotify.max_user_instances = 8192");
    }

    @Test
    void anEndpointThatIsTheHostItselfIsRefused() {
        assertThat(blockers(plan(Example.manifest(), CheckFact.of("endpoint.addresses", "127.0.1.1"))))
                .containsExactly(
                        "w-1: the API endpoint 192.0.2.10 resolves to 127.0.1.1, which is the host itself → fix its entry in"
                                + " /etc/hosts on the host");
    }

    @Test
    void aNameThatNoNodeCanHaveIsRefused() {
        var manifest = Example.manifest();
        var unnamed = manifest.withHosts(
                manifest.controlPlane(),
                new StaticWorkers(List.of(manifest.staticWorkers().hosts().get(0).toBuilder()
                        .hostname("")
                        .build())));
        var facts = Example.facts(
                unnamed,
                f -> Example.with(
                        f, f.machine().toBuilder().hostname("node_" + f.host()).build()));

        assertThat(blockers(Planner.plan(RunKind.INSTALL, Example.wanted(unnamed, facts))))
                .singleElement()
                .satisfies(sentence ->
                        assertThat(sentence).contains("\" is not a valid node name", "characters other than"));
    }

    @Test
    void aNameAsAddressIsRefusedBeforeKubeadmDoes() {
        var manifest = Example.manifest();
        var named = manifest.withHosts(
                manifest.controlPlane(),
                new StaticWorkers(List.of(manifest.staticWorkers().hosts().get(0).toBuilder()
                        .privateAddress("w1.example.com")
                        .build())));

        assertThat(blockers(Planner.plan(RunKind.INSTALL, Example.wanted(named, Example.facts(named, f -> f)))))
                .containsExactly(
                        "w-1: a node needs an IP address, but w1.example.com is a hostname → add the host's address to the"
                                + " manifest as privateAddress");
    }

    @Test
    void movesShadowingBinariesAside() {
        var kubelet = CheckFact.of("packages.shadowing", "/usr/local/bin/kubelet");
        var plan = plan(Example.manifest(), kubelet);

        assertThat(plan.warnings())
                .contains("w-1: /usr/local/bin/kubelet shadows the packaged file; it is moved aside until a reset");
        assertThat(prepareOs(plan)).containsEntry("HIDING", "/usr/local/bin/kubelet");

        var sources = Example.manifest().packageSources();
        var binaries = new PackageSources(
                new PackageSources.Kubernetes(
                        PackageSources.Method.binaries,
                        sources.kubernetes().repositoryURL(),
                        sources.kubernetes().binariesURL()),
                sources.containerd(),
                sources.cniPlugins(),
                null);
        assertThat(prepareOs(plan(
                        Example.manifest().toBuilder().packageSources(binaries).build(), kubelet)))
                .as("our own programs go there")
                .containsEntry("HIDING", "");
    }

    @Test
    void aRouteIntoTheClustersNetworksIsNamedWithTheFieldToChange() {
        assertThat(blockers(plan(
                        Example.manifest(),
                        CheckFact.of("network.routes", "10.244.7.0/24", "tun0"),
                        CheckFact.of("network.routes", "10.100.3.3", "eth1"))))
                .containsExactly(
                        "w-1: the host's route to 10.244.7.0/24 via tun0 overlaps the pod network 10.244.0.0/16 → choose another clusterNetwork.podSubnet, or remove the route if it is not needed",
                        "w-1: the host's route to 10.100.3.3 via eth1 overlaps the service network 10.96.0.0/12 → choose another clusterNetwork.serviceSubnet, or remove the route"
                                + " if it is not needed");
    }

    @Test
    void aNameServerThatPodsDoNotReachIsNamed() {
        assertThat(blockers(
                        plan(Example.manifest(), CheckFact.of("dns.unusableServers", "127.0.0.1", "/etc/resolv.conf"))))
                .singleElement()
                .satisfies(sentence -> assertThat(sentence)
                        .startsWith("w-1: /etc/resolv.conf lists the host itself as a name server (127.0.0.1)"));
    }

    @Test
    void keepsExistingEtcdDirectoryContent() {
        assertThat(blockers(plan(Example.manifest(), CheckFact.of("etcd.otherFiles", "/var/lib/etcd/old.db"))))
                .containsExactly(
                        "w-1: /var/lib/etcd/old.db would be deleted because kubeadm empties that directory when it resets a"
                                + " host → move it elsewhere");
    }

    @Test
    void aCopyOfAStaticPodIsNamed() {
        var copy = CheckFact.of(
                "kubelet.duplicatePods",
                "/etc/kubernetes/manifests/etcd.yaml.backup",
                "/etc/kubernetes/manifests/etcd.yaml");

        assertThat(blockers(plan(Example.manifest(), copy)))
                .containsExactly(
                        "w-1: /etc/kubernetes/manifests/etcd.yaml.backup describes the same static pod as"
                                + " /etc/kubernetes/manifests/etcd.yaml, and the kubelet reads both → move it out of that directory");
    }

    @Test
    void unmetDependenciesAreNamedBeforeAnInstallFailsOnThem() {
        var unmet = CheckFact.of("packages.unmetDependency", "agent Depends: libfoo (>= 2) but it is not installed");

        assertThat(blockers(plan(Example.manifest(), unmet)))
                .singleElement()
                .asString()
                .contains("agent Depends: libfoo (>= 2)", "apt-get --fix-broken install");
    }

    @Test
    void plansRemovalOfStalePodNetworkInterfaces() {
        assertThat(plan(Example.manifest(), CheckFact.of("network.interfaces", "cni0 flannel.1"))
                        .warnings())
                .contains(
                        "w-1: interfaces of a previous pod network are removed before the host joins: cni0 flannel.1");
    }

    @Test
    void plansRemovalOfStaleKubeletCertificate() {
        var certificate = "/var/lib/kubelet/pki/kubelet-client-current.pem";

        assertThat(plan(Example.manifest(), CheckFact.of("kubelet.staleFiles", certificate, ""))
                        .warnings())
                .contains("w-1: " + certificate + " was left by a previous node; it is removed before the host joins");
    }

    @Test
    void reportsMissingHostPrerequisites() {
        assertThat(blockers(planOf(
                        "cp-1",
                        Example.manifest(),
                        CheckFact.of("dns.withoutLocalhost", "/etc/hosts"),
                        CheckFact.of("services.unrouted", "10.96.0.0/12"),
                        CheckFact.of("os.missingModules", "br_netfilter"),
                        CheckFact.of("network.ipv6Disabled", "net.ipv6.conf.all.disable_ipv6"),
                        CheckFact.of("disk.belowEviction", "/var", "12% of its space"),
                        CheckFact.of("disk.noExec", "/var/lib/dpkg/info", "/var"))))
                .satisfiesExactlyInAnyOrder(
                        sentence -> assertThat(sentence).contains("no default route"),
                        sentence -> assertThat(sentence)
                                .contains("/etc/hosts has no entry for localhost", "\"127.0.0.1 localhost\""),
                        sentence -> assertThat(sentence).contains("no module br_netfilter", "reboot the host"),
                        sentence -> assertThat(sentence).contains("IPv6 is disabled on the host"),
                        sentence -> assertThat(sentence).contains("filesystem at /var has only 12% of its space free"),
                        sentence ->
                                assertThat(sentence).contains("/var is mounted noexec", "mount -o remount,exec /var "));
        assertThat(blockers(plan(Example.manifest(), CheckFact.of("dns.withoutLocalhost", "/etc/hosts"))))
                .as("no API server runs on a worker")
                .isEmpty();
    }

    @Test
    void refusesHostInUseByAnotherRun() {
        assertThat(blockers(plan(Example.manifest(), CheckFact.of("os.otherJobs", "KubeadmUpgradeApply", "19:23:10Z"))))
                .containsExactly(
                        "w-1: another run is active on the host: KubeadmUpgradeApply, since 19:23:10Z → wait for it to finish; kubeone-client status shows it on the Temporal server that runs it");
    }

    @Test
    void aPinThatForbidsWhatANodeNeedsIsNamedWithItsFile() {
        assertThat(blockers(plan(
                        Example.manifest(),
                        CheckFact.of("packages.pins", "kubernetes-*", "/etc/apt/preferences.d/kube"))))
                .containsExactly(
                        "w-1: /etc/apt/preferences.d/kube prevents the package manager from installing kubernetes-* → remove the pin or raise its priority");
    }

    @Test
    void reportsOccupiedComponentPortWithProcess() {
        var manifest = Example.manifest();
        var facts = Example.facts(
                manifest,
                f -> f.host().equals("w-1")
                        ? Example.with(
                                        f,
                                        f.machine().toBuilder()
                                                .listeningPorts(List.of(22, 8080))
                                                .build())
                                .toBuilder()
                                .checks(List.of(CheckFact.of("firewall.listeners", "8080", "java (pid 7)")))
                                .build()
                        : f);

        assertThat(blockers(Planner.plan(RunKind.INSTALL, Example.wanted(manifest, facts))))
                .containsExactly(
                        "w-1: java (pid 7) is already listening on port 8080 → stop it, or move it to another port");
    }

    @Test
    void refusesEndpointOfAnotherCluster() {
        assertThat(blockers(plan(Example.manifest(), CheckFact.of("endpoint.apiResponds", "https://192.0.2.10:6443"))))
                .containsExactly(
                        "an API server that is on none of the manifest's hosts responds at the endpoint 192.0.2.10:6443 → if it"
                                + " belongs to another cluster, choose another apiEndpoint, or point the load balancer at the hosts"
                                + " in this manifest; " + FormerCluster.IF_OWN);
    }

    @Test
    void reportsUnassignedEndpointBeforeFirstControlPlaneWaits() {
        var nobody = List.of(CheckFact.of("endpoint.refused", "https://192.0.2.10:6443", "No route to host"));
        var facts = Example.facts(
                Example.manifest(), f -> f.toBuilder().checks(nobody).build());
        var plan = Planner.plan(RunKind.INSTALL, Example.wanted(Example.manifest(), facts));

        assertThat(blockers(plan)).isEmpty();
        assertThat(plan.warnings())
                .anyMatch(warning -> warning.startsWith("the endpoint 192.0.2.10:6443 does not respond yet"));
    }

    @Test
    void protectsUserManagedContainerdRuntimes() {
        var nvidia = CheckFact.of("runtime.customSettings", "the runtime nvidia", "/etc/containerd/config.toml");

        assertThat(blockers(plan(Example.manifest(), nvidia)))
                .containsExactly(
                        "w-1: /etc/containerd/config.toml sets the runtime nvidia, which would be lost because kubeone manages this file → move these settings to a file in /etc/containerd/conf.d, which containerd also reads");

        var software = new Software("", "1.34.4", "1.34.4", "1.34.4", true, List.of(), List.of(), List.of());
        var node = ClusterState.NONE.toBuilder()
                .kubeletConf(true)
                .owner("demo")
                .complete(true)
                .build();
        var facts = Example.facts(
                Example.manifest(),
                f -> f.host().equals("w-1")
                        ? f.toBuilder()
                                .cluster(node)
                                .software(software)
                                .checks(List.of(nvidia))
                                .build()
                        : f);
        var running = Planner.plan(RunKind.INSTALL, Example.wanted(Example.manifest(), facts));
        assertThat(running.blockers()).isEmpty();
        assertThat(step(running, "InstallContainerd").inputs()).containsEntry("CONTAINERD_CONFIG", "");
        assertThat(running.warnings())
                .anySatisfy(
                        warning -> assertThat(warning)
                                .startsWith(
                                        "w-1: /etc/containerd/config.toml sets the runtime nvidia; the manifest's containerd settings are not applied to it"));
    }

    @Test
    void anEndpointThatOneHostCannotUseIsRefused() {
        assertThat(refusal(CheckFact.of("endpoint.refused", "https://192.0.2.10:6443", "no answer")))
                .startsWith("w-1: the host cannot connect to the API endpoint 192.0.2.10:6443: no answer");
        assertThat(refusal(CheckFact.of("endpoint.otherServer", "https://192.0.2.10:6443", "terminates TLS")))
                .contains("terminates TLS", "mode tcp");
    }

    @Test
    void refusesNatAddressAsNodeAddress() {
        assertThat(refusal(CheckFact.of("network.missingAddress", "192.0.2.14", "10.0.0.4 (eth0)")))
                .contains("10.0.0.4 (eth0)", "privateAddress");
    }

    @Test
    void aNameServerInTheServiceNetworkWouldBeLost() {
        assertThat(refusal(CheckFact.of("network.neighbours", "10.100.0.2", "name server")))
                .contains("name server 10.100.0.2", "serviceSubnet");
        assertThat(blockers(plan(Example.manifest(), CheckFact.of("network.neighbours", "10.0.0.2", "name server"))))
                .isEmpty();
    }

    @Test
    void anSshdThatForwardsNothingIsRefusedOnAControlPlane() {
        assertThat(blockers(planOf(
                        "cp-1", Example.manifest(), CheckFact.of("endpoint.forwardingRefused", "127.0.0.1:6443"))))
                .singleElement()
                .asString()
                .contains("AllowTcpForwarding", "authorized_keys");
    }

    @Test
    void reportsCgroupV1WorkerAndLetsItsKubeletStart() {
        var facts = Example.facts(
                Example.manifest(),
                f -> f.toBuilder()
                        .machine(f.machine().toBuilder()
                                .cgroupVersion(f.host().equals("w-1") ? 1 : 2)
                                .build())
                        .build());
        var plan = Planner.plan(RunKind.INSTALL, Example.wanted(Example.manifest(), facts));

        assertThat(plan.warnings()).anyMatch(warning -> warning.startsWith("w-1: cgroup v1"));
        assertThat(plan.steps().filter(step -> step.name().equals("KubeadmInit")))
                .singleElement()
                .satisfies(
                        init -> assertThat(init.inputs().get("KUBEADM_CONFIG")).contains("failCgroupV1: false"));
    }

    private static String refusal(CheckFact found) {
        return String.join("\n", blockers(plan(Example.manifest(), found)));
    }

    /** Returns the plan with these facts found on the worker only. */
    private static Plan plan(KubeOneCluster manifest, CheckFact... found) {
        return planOf("w-1", manifest, found);
    }

    private static Plan planOf(String host, KubeOneCluster manifest, CheckFact... found) {
        var facts = Example.facts(
                manifest,
                f -> f.host().equals(host)
                        ? f.toBuilder().checks(List.of(found)).build()
                        : f);
        return Planner.plan(RunKind.INSTALL, Example.wanted(manifest, facts));
    }

    private static List<String> blockers(Plan plan) {
        return plan.blockers().stream().map(Blocker::sentence).toList();
    }

    private static Map<String, String> prepareOs(Plan plan) {
        return step(plan, "PrepareOs").inputs();
    }

    private static PlannedStep step(Plan plan, String name) {
        return plan.steps()
                .filter(step -> step.id().equals("w-1/" + name))
                .findFirst()
                .orElseThrow();
    }
}
