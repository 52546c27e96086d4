package dev.kubeone.steps.etcd.data;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.kubeone.hosts.Command;
import dev.kubeone.hosts.HostException;
import dev.kubeone.hosts.Hosts;
import dev.kubeone.steps.hosts.HostAddresses;
import dev.kubeone.steps.hosts.HostFailures;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.step.ScriptReport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Reads {@link MemberData} from the control plane hosts. It needs neither quorum nor a running etcd. */
public final class MemberDataReader {

    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final Script SCRIPT = Script.file("etcd/data/member-data.sh")
            .with("etcd/etcd.sh", "etcd/etcd-store.sh", "controlplane/health.sh");

    private MemberDataReader() {}

    /** Returns an entry for each reachable control plane, the leader first. */
    public static List<MemberData> read(ClusterView view, Hosts hosts) {
        return view.controlPlanesLeaderFirst().stream()
                .filter(host -> host.facts().reachable())
                .map(host -> read(host, hosts))
                .toList();
    }

    private static MemberData read(HostView host, Hosts hosts) {
        try {
            var result = hosts.session(HostAddresses.of(host.config()))
                    .run(new Command("etcd-member-data", SCRIPT.text(), Map.of(), Duration.ofSeconds(60)));
            return result.succeeded()
                    ? parse(host.name(), result.stdout())
                    : MemberData.unknown(
                            host.name(),
                            ScriptReport.failure("read the etcd member", host.name(), result)
                                    .why());
        } catch (HostException e) {
            return MemberData.unknown(
                    host.name(), HostFailures.of("read the etcd member", e).why());
        }
    }

    static MemberData parse(String host, String output) {
        try {
            var values = new TreeMap<String, String>();
            var led = new ArrayList<MemberData.Led>();
            for (var line : output.lines().toList()) {
                var pair = line.split("=", 2);
                if (pair.length < 2) {
                    continue;
                }
                values.put(pair[0], pair[1]);
                if (pair[0].equals("peer") || pair[0].equals("status")) {
                    led(JSON.readTree(pair[1])).ifPresent(led::add);
                }
            }
            var state = values.containsKey("status") ? Optional.of(responding(values)) : stored(values);
            var damaged = values.containsKey("wal") && state.isEmpty();
            return new MemberData(
                    host,
                    Long.parseLong(values.getOrDefault("generation", "0")),
                    values.getOrDefault("name", ""),
                    values.getOrDefault("peerUrl", ""),
                    state,
                    damaged
                            ? "etcd does not respond and its write-ahead log is unreadable"
                            : values.getOrDefault("problem", ""),
                    led);
        } catch (JsonProcessingException | IllegalArgumentException e) {
            return MemberData.unknown(host, "the member's state is malformed");
        }
    }

    private static Optional<MemberData.Led> led(JsonNode status) {
        var header = status.path("header");
        return status.path("leader").asText("0").equals("0")
                ? Optional.empty()
                : Optional.of(new MemberData.Led(
                        header.path("cluster_id").asText(),
                        header.path("member_id").asText()));
    }

    private static MemberData.State responding(Map<String, String> values) throws JsonProcessingException {
        var status = JSON.readTree(values.getOrDefault("status", ""));
        var header = status.path("header");
        return new MemberData.State(
                header.path("cluster_id").asText(),
                header.path("member_id").asText(),
                true,
                status.path("raftAppliedIndex").asLong(),
                header.path("revision").asLong(),
                voters(JSON.readTree(values.getOrDefault("members", "")).path("members"), "ID"));
    }

    private static Optional<MemberData.State> stored(Map<String, String> values) throws JsonProcessingException {
        var voters = voters(JSON.readTree(values.getOrDefault("stored", "[]")), "id");
        var index = Long.parseLong(values.getOrDefault("index", "0"));
        return WalHeader.parse(HexFormat.of().parseHex(values.getOrDefault("wal", "")))
                .map(wal -> new MemberData.State(wal.clusterId(), wal.memberId(), false, index, 0, voters));
    }

    private static Map<String, String> voters(JsonNode members, String id) {
        var voters = new TreeMap<String, String>();
        for (var member : members) {
            if (!member.path("isLearner").asBoolean()) {
                voters.put(member.path(id).asText(), member.path("name").asText());
            }
        }
        return voters;
    }
}
