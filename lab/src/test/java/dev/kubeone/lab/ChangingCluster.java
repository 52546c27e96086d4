package dev.kubeone.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.lab.Program.Ended;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/** A lab cluster whose hosts change, with the assertions that every repair must pass. */
final class ChangingCluster {
    static final String KUBECTL = "kubectl --kubeconfig /etc/kubernetes/admin.conf ";
    private static final String MARKER = "written-before-the-repair";

    final List<String> controlPlanes = new ArrayList<>();
    final List<String> workers = new ArrayList<>();

    private final LabCluster cluster;
    private final LabHosts hosts;
    private final String name;
    private final String balancer;
    private String tail;
    private final String keyFile;
    private final Map<String, String> entries = new HashMap<>();
    private String head;

    /** @param manifest from {@link LabHosts#manifest}, whose hosts are replaced */
    ChangingCluster(LabCluster cluster, String name, String manifest, String tail) {
        this.cluster = cluster;
        this.hosts = cluster.hosts();
        this.name = name;
        this.head = manifest.substring(0, manifest.indexOf("controlPlane:"));
        this.balancer = head.replaceFirst("(?s).*apiEndpoint:\\s+host: (\\S+).*", "$1");
        this.tail = tail;
        this.keyFile = manifest.replaceFirst("(?s).*?sshPrivateKeyFile: (\\S+).*", "$1");
    }

    /** Returns the address at an offset from the load balancer's. */
    String address(int offset) {
        var last = balancer.lastIndexOf('.') + 1;
        return balancer.substring(0, last) + (Integer.parseInt(balancer.substring(last)) + offset);
    }

    /** @param fields of apiEndpoint, in flow style */
    void endpoint(String fields) {
        head = head.replaceFirst("apiEndpoint:.*\n(  .*\n)*", "apiEndpoint: {" + fields + "}\n");
    }

    /** @param yaml what follows the hosts in the manifest */
    void settings(String yaml) {
        tail = yaml;
    }

    void version(String kubernetes) {
        head = head.replaceFirst("kubernetes: .*", "kubernetes: " + kubernetes);
    }

    String addressOf(String host) {
        return entry(host).replaceFirst("(?s).*publicAddress: (\\S+).*", "$1");
    }

    /** Makes the load balancer forward to the first addresses after its own. */
    void balance(int addresses) {
        var arguments = new ArrayList<>(List.of("lb", hosts.controlPlane(1).replace("cp-1", "lb")));
        IntStream.rangeClosed(0, addresses).mapToObj(this::address).forEach(arguments::add);
        hosts.lab(arguments.toArray(String[]::new));
    }

    /** Replaces a control plane with a new machine that has the same name and address. */
    void reinstall(String host) {
        var address = addressOf(host);
        hosts.lab("host", "down", host);
        hosts.lab(Map.of("LAB_ROLE", "control-plane"), "host", "up", host, address);
        entries.remove(host);
    }

    void move(String host, String address) {
        hosts.onHost(host, """
                set -e
                old=$(ip -o -4 address show dev eth0 | awk '{print $4}')
                gateway=$(ip route show default | awk '{print $3}')
                ip address del "$old" dev eth0
                ip address add "%s/${old#*/}" dev eth0
                ip route replace default via "$gateway"
                """.formatted(address));
        entries.remove(host);
    }

    Path manifest() {
        return cluster.write(
                name,
                head + "controlPlane:\n  hosts:\n" + entries(controlPlanes)
                        + (workers.isEmpty() ? "" : "staticWorkers:\n  hosts:\n" + entries(workers)) + tail);
    }

    private String entries(List<String> names) {
        return names.stream().map(this::entry).collect(Collectors.joining());
    }

    /** Cached, because the host may be powered off later. */
    private String entry(String host) {
        return entries.computeIfAbsent(host, any -> {
            var facts = hosts.onHost(
                            host,
                            "ip -o -4 address show dev eth0 | awk -F'[ /]+' 'NR == 1 {print $4}';"
                                    + " cut -d' ' -f1,2 /etc/ssh/ssh_host_ed25519_key.pub")
                    .lines()
                    .toList();
            return "    - {publicAddress: %s , hostname: %s, sshUsername: op, sshPrivateKeyFile: %s, sshHostPublicKey: %s}\n"
                    .formatted(facts.get(0), host, keyFile, facts.get(1));
        });
    }

    Ended apply(String... flags) {
        var arguments = Stream.concat(Stream.of("apply", "-y", "-m", manifest().toString()), Stream.of(flags));
        return cluster.client(arguments.toArray(String[]::new));
    }

    void writeData() {
        Awaitility.await("the load balancer")
                .atMost(Duration.ofSeconds(30))
                .until(() -> hosts.tryOnHost(controlPlanes.get(0), KUBECTL + "get --raw /readyz")
                                .code()
                        == 0);
        kubectl("-n kube-system create secret generic marker --from-literal=word=" + MARKER
                + " --dry-run=client -o yaml | " + KUBECTL + "apply -f -");
    }

    String kubectl(String arguments) {
        return hosts.onHost(controlPlanes.get(0), KUBECTL + arguments);
    }

    /** Applies the manifest, checks the result, and returns the output. */
    String repair(String situation, String... flags) {
        var repaired = apply(flags).mustSucceed();
        System.out.println(situation + ": " + repaired.took().toSeconds() + " s");
        assertHealthy();
        return repaired.output();
    }

    void assertHealthy() {
        assertMembers();
        assertThat(apply().mustSucceed().output()).containsIgnoringCase("nothing to do");
    }

    /** Asserts that exactly the listed hosts are nodes and etcd members, and that each API server reads the data. */
    void assertMembers() {
        assertThat(kubectl("get nodes --no-headers | awk '{print $1, $2}'").lines())
                .containsExactlyInAnyOrderElementsOf(Stream.concat(controlPlanes.stream(), workers.stream())
                        .map(host -> host + " Ready")
                        .toList());
        for (var host : controlPlanes) {
            assertThat(members(host)).as("members on " + host).containsExactlyInAnyOrderElementsOf(controlPlanes);
            assertThat(hosts.onHost(
                                    host,
                                    "tr '\\0' '\\n' </proc/$(pgrep -x kube-apiserver)/cmdline | sed -n 's/^--etcd-servers=//p'")
                            .strip()
                            .split(","))
                    .as("--etcd-servers on " + host)
                    .containsExactly("https://127.0.0.1:2379");
            assertThat(hosts.onHost(
                            host,
                            KUBECTL + "--server https://" + addressOf(host)
                                    + ":6443 -n kube-system get secret marker -o jsonpath='{.data.word}' | base64 -d"))
                    .isEqualTo(MARKER);
        }
    }

    /** The member list can be complete while raft lacks voters, which only etcd's log shows. */
    void assertVoters() {
        for (var host : controlPlanes) {
            assertThat(hosts.onHost(
                                    host,
                                    "grep -o 'switched to configuration[^\"]*' $(ls -t /var/log/pods/kube-system_etcd-*/etcd/*.log | head -1) | tail -1")
                            .strip())
                    .as("raft's voters on " + host)
                    .matches(".* voters=\\(\\d+( \\d+){" + (controlPlanes.size() - 1) + "}\\)");
        }
    }

    /** Returns the names in the member list of the host's etcd. */
    List<String> members(String host) {
        return hosts.onHost(host, """
                        cd /etc/kubernetes/pki/etcd
                        curl -fsS --cacert ca.crt --cert peer.crt --key peer.key -d '{}' https://127.0.0.1:2379/v3/cluster/member/list |
                          grep -oE '[{]"ID":[^}]*' | sed -E 's/.*"name":"([^"]*)".*/\\1/'
                        """).lines().toList();
    }
}
