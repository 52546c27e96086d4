package dev.kubeone.steps.etcd.space;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.kubeone.model.etcd.EtcdSpace;
import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.health.Condition;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.steps.etcd.EtcdResponses;
import java.math.BigInteger;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What {@code state.sh} printed on one control plane host.
 *
 * @param failure why the script did not run, or null
 */
record MemberReport(
        HostConfig host,
        Map<String, String> values,
        @Nullable Failure failure) {
    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final String CONNECTION_REFUSED = "7 ";

    static MemberReport of(HostConfig host, String output) {
        var values = output.lines()
                .map(line -> line.split("=", 2))
                .filter(pair -> pair.length == 2)
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1].strip(), (first, last) -> last));
        return new MemberReport(host, values, null);
    }

    static MemberReport failed(HostConfig host, Failure failure) {
        return new MemberReport(host, Map.of(), failure);
    }

    /** Returns a missing node if the text is not JSON. Callers report that as a response without the expected fields. */
    static JsonNode parse(String text) {
        try {
            return JSON.readTree(text);
        } catch (JsonProcessingException notJson) {
            return JSON.missingNode();
        }
    }

    /** etcd's JSON has IDs as unsigned decimal numbers. */
    static String hexadecimal(String id) {
        return id.matches("\\d+") ? new BigInteger(id).toString(16) : "";
    }

    JsonNode status() {
        return parse(value("status"));
    }

    JsonNode members() {
        return parse(value("members")).path("members");
    }

    boolean responds() {
        return !memberId().isEmpty();
    }

    String name() {
        return values.getOrDefault("name", host.displayName());
    }

    String memberId() {
        return hexadecimal(status().path("header").path("member_id").asText());
    }

    String clusterId() {
        return hexadecimal(status().path("header").path("cluster_id").asText());
    }

    /** Returns "" if the member has no leader. */
    String leaderId() {
        var id = hexadecimal(status().path("leader").asText());
        return id.equals("0") ? "" : id;
    }

    long raftIndex() {
        return status().path("raftIndex").asLong();
    }

    Set<String> memberIds() {
        var ids = new TreeSet<String>();
        members().forEach(member -> ids.add(hexadecimal(member.path("ID").asText())));
        return ids;
    }

    /** Whether both report the same cluster and member list. A learner does not serve the list. */
    boolean agreesWith(MemberReport other) {
        return clusterId().equals(other.clusterId())
                && (members().isEmpty() || memberIds().equals(other.memberIds()));
    }

    EtcdSpace space() {
        var status = status();
        return new EtcdSpace(
                status.path("dbSize").asLong(), status.path("dbSizeInUse").asLong(), number("quota"), number("free"));
    }

    /** Only a response, a refused connection or a missing manifest is evidence of a fault. */
    Condition condition() {
        if (failure != null) {
            return Condition.unknown(failure.why());
        }
        if (values.containsKey("absent")) {
            return Condition.unhealthy("/etc/kubernetes/manifests/etcd.yaml is missing");
        }
        if (!responds()) {
            return withoutResult("status");
        }
        if (leaderId().isEmpty()) {
            return Condition.unhealthy("no leader");
        }
        var health = parse(value("health"));
        if (!health.has("health")) {
            return withoutResult("health");
        }
        return EtcdResponses.healthy(health)
                ? Condition.HEALTHY
                : Condition.unhealthy("its health check failed" + EtcdResponses.reason(health));
    }

    private Condition withoutResult(String key) {
        var failed = value("failed." + key);
        if (failed.startsWith(CONNECTION_REFUSED)) {
            return Condition.unhealthy("connection refused");
        }
        var reason = failed.isEmpty()
                ? parse(value(key)).path("message").asText("unexpected response")
                : failed.replaceFirst("^\\d+ ", "");
        return Condition.unknown("could not check its " + key + ": " + reason);
    }

    /** Metrics use scientific notation. */
    private long number(String key) {
        var text = value(key);
        return text.matches("\\d+(\\.\\d+)?(e\\+\\d{1,2})?") ? Math.round(Double.parseDouble(text)) : 0;
    }

    private String value(String key) {
        return values.getOrDefault(key, "");
    }
}
