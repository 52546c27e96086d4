package dev.kubeone.lab;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/**
 * Exercises the {@code etcd} commands and the repair of a full etcd on an installed cluster. Each method needs a healthy
 * cluster that matches the manifest, and leaves it so.
 */
final class EtcdMaintenance {
    private static final Duration SETTLES = Duration.ofMinutes(3);
    private static final String MANIFESTS = "/etc/kubernetes/manifests/";
    private static final String KUBECTL = "kubectl --kubeconfig /etc/kubernetes/admin.conf ";

    /** Defines the shell function {@code etcd <path> <body>}. */
    private static final String ETCD = """
            pki=/etc/kubernetes/pki/etcd
            etcd() {
              curl -sS --noproxy '*' --max-time 20 --cacert $pki/ca.crt --cert $pki/healthcheck-client.crt \\
                --key $pki/healthcheck-client.key -d "$2" "https://127.0.0.1:2379$1"
            }
            """;

    private final LabCluster cluster;
    private final Path manifest;
    private final List<String> controlPlanes;

    /** @param controlPlanes the lab's names of the manifest's control plane hosts */
    EtcdMaintenance(LabCluster cluster, Path manifest, List<String> controlPlanes) {
        this.cluster = cluster;
        this.manifest = manifest;
        this.controlPlanes = List.copyOf(controlPlanes);
    }

    /** Runs members, status, defragment and disarm, first with the API servers running and then without any. */
    void commandsWorkWithAndWithoutTheApi() {
        runCommands();
        try {
            controlPlanes.forEach(host -> onHost(host, "mv " + MANIFESTS + "kube-apiserver.yaml /root/"));
            await(
                    "the API servers to stop",
                    () -> controlPlanes.stream()
                            .noneMatch(host -> cluster.hosts().runs(host, "kube-apiserver")));
            runCommands();
            disarmsARaisedAlarm();
        } finally {
            controlPlanes.forEach(host -> cluster.hosts().tryOnHost(host, "mv /root/kube-apiserver.yaml " + MANIFESTS));
        }
        await("the cluster to be healthy", () -> client("status").code() == 0);
    }

    private void runCommands() {
        var members = json(client("etcd", "members", "-o", "json").mustSucceed());
        assertThat(members).hasSameSizeAs(controlPlanes).allSatisfy(member -> {
            assertThat(member.path("ID").isIntegralNumber()).isTrue();
            assertThat(member.at("/PeerURLs/0").asText()).endsWith(":2380");
            assertThat(member.path("Alarms")).isEmpty();
        });
        var names = members.findValuesAsText("Name");
        assertThat(client("etcd", "members").mustSucceed().output())
                .contains("PEER-URLS")
                .contains(names);

        var status = client("etcd", "status").mustSucceed().output();
        assertThat(status).contains("etcd is healthy", "% of 2147 MB").containsOnlyOnce(" leader ");
        var leader = status.lines()
                .filter(line -> line.contains(" leader "))
                .findFirst()
                .orElseThrow()
                .split(" ", 2)[0];

        assertThat(client("etcd", "defragment", "--all").mustSucceed().output().lines())
                .filteredOn(line -> line.startsWith("Defragmented "))
                .hasSameSizeAs(controlPlanes)
                .last()
                .asString()
                .startsWith("Defragmented " + leader + " ");
        assertThat(client("etcd", "disarm", "--all").mustSucceed().output()).contains("No alarms to disarm.");
    }

    private void disarmsARaisedAlarm() {
        var member = json(client("etcd", "members", "-o", "json").mustSucceed()).get(0);
        var name = member.path("Name").asText();
        onHost(controlPlanes.get(0), ETCD + """
                etcd /v3/maintenance/alarm '{"action":"ACTIVATE","memberID":"%s","alarm":"NOSPACE"}'
                """.formatted(member.path("ID").asText()));

        var status = client("etcd", "status");
        assertThat(status.code()).as(status.output()).isEqualTo(11);
        assertThat(status.output()).contains("Alarm: NOSPACE on " + name);
        assertThat(client("etcd", "defragment", name, "--compact").mustSucceed().output())
                .contains("Defragmented " + name);
        assertThat(client("etcd", "disarm", name).mustSucceed().output()).contains("Disarmed NOSPACE on " + name);
        client("etcd", "status").mustSucceed();
    }

    /**
     * Fills etcd with old revisions until it raises NOSPACE, and repairs it with {@code apply}. A manifest cannot set a
     * quota below 2 GiB, so one member's is lowered by hand. Its alarm applies to all members, and the same run reverts
     * the edit after the alarm is disarmed.
     */
    void applyRepairsAFullEtcd() {
        var first = controlPlanes.get(0);
        var name = "full-etcd-" + Long.toHexString(System.nanoTime());
        onHost(first, KUBECTL + "create configmap " + name + " --from-literal=written=before");
        lowerQuota(controlPlanes.get(controlPlanes.size() - 1));
        fill(first);
        assertThat(client("etcd", "status").output()).contains("Alarm: NOSPACE");
        var refused = cluster.hosts().tryOnHost(first, KUBECTL + "create configmap " + name + "-refused");
        assertThat(refused.output()).contains("database space exceeded");
        var full = largestDatabase();

        assertThat(apply())
                .contains(
                        "compact etcd",
                        "defragment etcd",
                        "disarm the NOSPACE alarm",
                        "check that etcd accepts writes");

        await("the cluster to be healthy", () -> client("status").code() == 0);
        client("etcd", "status").mustSucceed();
        assertThat(largestDatabase()).isLessThan(full - 20_000_000);
        assertThat(onHost(first, KUBECTL + "get configmap " + name + " -o jsonpath={.data.written}"))
                .contains("before");
        onHost(first, KUBECTL + "create configmap " + name + "-after");
        assertThat(apply()).contains("Nothing to do");
        onHost(first, KUBECTL + "delete configmap " + name + " " + name + "-after");
        onHost(first, ETCD + "etcd /v3/kv/deleterange '{\"key\":\"L2ZpbGw=\"}'");
    }

    private void lowerQuota(String host) {
        var quota = largestDatabase() + 48_000_000;
        // The kubelet must not see sed's temporary file.
        onHost(host, """
                sed 's/^\\( *\\)- etcd$/&\\n\\1- --quota-backend-bytes=%1$d/' %2$setcd.yaml >/root/etcd.yaml
                grep -q quota-backend-bytes /root/etcd.yaml && chmod 600 /root/etcd.yaml && mv /root/etcd.yaml %2$s
                """.formatted(quota, MANIFESTS));
        await("etcd to restart with the small quota", () -> {
            var status = client("etcd", "status", "-o", "json");
            return status.code() == 0
                    && json(status).findValuesAsText("quotaBytes").contains(String.valueOf(quota));
        });
    }

    /** Overwrites the key {@code /fill} with 750 kB until etcd refuses. */
    private void fill(String host) {
        onHost(host, ETCD + """
                printf '{"key":"L2ZpbGw=","value":"%s"}' "$(head -c 750000 /dev/urandom | base64 -w 0)" >/root/fill.json
                trap 'rm /root/fill.json' EXIT
                for _ in $(seq 400); do
                  response=$(etcd /v3/kv/put @/root/fill.json 2>&1)
                  if [[ $response == *'database space exceeded'* ]]; then exit 0; fi
                done
                echo "etcd did not fill up: $response"
                exit 1
                """);
    }

    private long largestDatabase() {
        return json(client("etcd", "status", "-o", "json")).findValues("bytes").stream()
                .mapToLong(JsonNode::asLong)
                .max()
                .orElseThrow();
    }

    private String apply() {
        try (var client = cluster.startApply(manifest)) {
            return client.await(Duration.ofMinutes(10)).mustSucceed().output();
        }
    }

    private Program.Ended client(String... arguments) {
        return cluster.client(Stream.concat(Stream.of(arguments), Stream.of("-m", manifest.toString()))
                .toArray(String[]::new));
    }

    private String onHost(String host, String script) {
        return cluster.hosts().onHost(host, script);
    }

    private static void await(String what, Callable<Boolean> condition) {
        Awaitility.await(what)
                .atMost(SETTLES)
                .pollInterval(Duration.ofSeconds(3))
                .until(condition);
    }

    /** Standard error is part of the output, so messages may precede the document. */
    private static JsonNode json(Program.Ended ended) {
        var document = ended.output()
                .lines()
                .dropWhile(line -> !line.matches("[\\[{].*"))
                .collect(Collectors.joining("\n"));
        try {
            return JsonMapper.builder().build().readTree(document);
        } catch (JsonProcessingException e) {
            throw new AssertionError("not JSON:\n" + ended.output(), e);
        }
    }
}
