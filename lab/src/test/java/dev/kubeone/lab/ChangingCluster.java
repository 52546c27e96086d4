package dev.kubeone.lab;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.kubeone.lab.Program.Ended;
import dev.kubeone.steps.render.Yaml;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/** A lab cluster whose hosts change, with the assertions that every repair must pass. */
public final class ChangingCluster {
    public static final String KUBECTL = "kubectl --kubeconfig /etc/kubernetes/admin.conf ";
    private static final String MARKER = "written-before-the-repair";

    public final List<String> controlPlanes = new ArrayList<>();
    public final List<String> workers = new ArrayList<>();

    private final LabCluster cluster;
    private final LabHosts hosts;
    private final String file;
    private final String balancer;
    private final String keyFile;
    private final Map<String, JsonNode> entries = new HashMap<>();
    private ObjectNode fields;
    private String tail;

    /** @param manifest from {@link LabHosts#manifest}; the cluster starts without its hosts */
    public ChangingCluster(LabCluster cluster, String file, String manifest, String tail) {
        this.cluster = cluster;
        this.hosts = cluster.hosts();
        this.file = file;
        this.tail = tail;
        use(manifest);
        balancer = fields.at("/apiEndpoint/host").asText();
        keyFile = entries.get(controlPlanes.get(0)).path("sshPrivateKeyFile").asText();
        controlPlanes.clear();
        workers.clear();
    }

    /** Continues with another manifest and its hosts. */
    public void use(String manifest) {
        fields = (ObjectNode) Yaml.read(manifest);
        Map.of("controlPlane", controlPlanes, "staticWorkers", workers).forEach((role, names) -> {
            names.clear();
            fields.path(role).path("hosts").forEach(entry -> {
                names.add(entry.required("hostname").asText());
                entries.put(entry.path("hostname").asText(), entry);
            });
            fields.remove(role);
        });
    }

    /** Merges fields into the manifest. Null removes a field, and a list replaces a list. */
    public void change(String yaml) {
        merge(fields, Yaml.read(yaml));
    }

    /** Merges fields into the entry of each current host. */
    public void changeHosts(String yaml) {
        all().forEach(host -> merge((ObjectNode) entry(host), Yaml.read(yaml)));
    }

    /** Returns the control planes and the worker nodes. */
    public List<String> all() {
        return Stream.concat(controlPlanes.stream(), workers.stream()).toList();
    }

    private static void merge(ObjectNode target, JsonNode patch) {
        patch.properties().forEach(field -> {
            if (field.getValue().isNull()) {
                target.remove(field.getKey());
            } else if (field.getValue().isObject()) {
                merge(target.withObjectProperty(field.getKey()), field.getValue());
            } else {
                target.set(field.getKey(), field.getValue());
            }
        });
    }

    boolean isDualStack() {
        return fields.at("/clusterNetwork/ipFamily").asText().equals("IPv4+IPv6");
    }

    public String name() {
        return fields.path("name").asText();
    }

    public String keyFile() {
        return keyFile;
    }

    /** Returns the address at an offset from the load balancer's. */
    public String address(int offset) {
        var last = balancer.lastIndexOf('.') + 1;
        return balancer.substring(0, last) + (Integer.parseInt(balancer.substring(last)) + offset);
    }

    /** @param endpoint the fields of apiEndpoint, in flow style */
    public void endpoint(String endpoint) {
        fields.set("apiEndpoint", Yaml.read("{" + endpoint + "}"));
    }

    /** @param yaml what follows the hosts in the manifest */
    void settings(String yaml) {
        tail = yaml;
    }

    public void version(String kubernetes) {
        change("versions: {kubernetes: " + kubernetes + "}");
    }

    public String addressOf(String host) {
        return entry(host).path("publicAddress").asText();
    }

    /** Makes the load balancer forward to the first addresses after its own. */
    public void balance(int addresses) {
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

    public Path manifest() {
        return cluster.write(file, text());
    }

    public String text() {
        var all = fields.deepCopy();
        all.putObject("controlPlane").putArray("hosts").addAll(entries(controlPlanes));
        if (!workers.isEmpty()) {
            all.putObject("staticWorkers").putArray("hosts").addAll(entries(workers));
        }
        try {
            return new YAMLMapper().writeValueAsString(all) + tail;
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    private List<JsonNode> entries(List<String> names) {
        return names.stream().map(this::entry).toList();
    }

    /** Cached, because the host may be powered off later. */
    private JsonNode entry(String host) {
        return entries.computeIfAbsent(host, any -> {
            var facts = hosts.onHost(
                            host,
                            "ip -o -4 address show dev eth0 | awk -F'[ /]+' 'NR == 1 {print $4}';"
                                    + " cut -d' ' -f1,2 /etc/ssh/ssh_host_ed25519_key.pub")
                    .lines()
                    .toList();
            var ipv6 = hosts.hasIpv6() ? ", ipv6Addresses: ['" + LabHosts.ipv6Of(facts.get(0)) + "']" : "";
            return Yaml.read(
                    "{publicAddress: %s, hostname: %s, sshUsername: op, sshPrivateKeyFile: %s, sshHostPublicKey: %s%s}"
                            .formatted(facts.get(0), host, keyFile, facts.get(1), ipv6));
        });
    }

    Ended apply(String... flags) {
        var arguments = Stream.concat(Stream.of("apply", "-y", "-m", manifest().toString()), Stream.of(flags));
        return cluster.client(arguments.toArray(String[]::new));
    }

    public void writeData() {
        Awaitility.await("the load balancer")
                .atMost(Duration.ofSeconds(30))
                .until(() -> hosts.tryOnHost(controlPlanes.get(0), KUBECTL + "get --raw /readyz")
                                .code()
                        == 0);
        kubectl("-n kube-system create secret generic marker --from-literal=word=" + MARKER
                + " --dry-run=client -o yaml | " + KUBECTL + "apply -f -");
    }

    public String kubectl(String arguments) {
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
                    .matches(".* voters=\\(\\w+( \\w+){" + (controlPlanes.size() - 1) + "}\\)");
        }
    }

    /** Returns the names in the member list of the host's etcd. */
    public List<String> members(String host) {
        return hosts.onHost(host, """
                        cd /etc/kubernetes/pki/etcd
                        curl -fsS --cacert ca.crt --cert peer.crt --key peer.key -d '{}' https://127.0.0.1:2379/v3/cluster/member/list |
                          grep -oE '[{]"ID":[^}]*' | sed -E 's/.*"name":"([^"]*)".*/\\1/'
                        """).lines().toList();
    }
}
