package dev.kubeone.steps.observe;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.kubeone.model.facts.SafetyFacts.ApiUse;
import dev.kubeone.model.facts.SafetyFacts.EtcdFacts;
import dev.kubeone.model.facts.SafetyFacts.Probe;
import dev.kubeone.steps.etcd.EtcdResponses;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** Reads what {@code control-plane-state.sh} prints about one host. */
final class ControlPlaneState {
    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final String UNKNOWN = "unknown.";
    private static final Pattern LABEL = Pattern.compile("(\\w+)=\"([^\"]*)\"");

    private final String host;
    private final Map<String, String> values = new TreeMap<>();
    private final List<ApiUse> deprecated = new ArrayList<>();
    private final List<JsonNode> stored = new ArrayList<>();

    ControlPlaneState(String host, String output) {
        this.host = host;
        output.lines().forEach(line -> {
            if (line.startsWith("deprecated=")) {
                deprecated(line);
            } else if (line.startsWith("stored=")) {
                stored.add(parse(line.substring(line.indexOf('=') + 1)));
            } else if (line.contains("=")) {
                values.put(line.substring(0, line.indexOf('=')), line.substring(line.indexOf('=') + 1));
            }
        });
    }

    /** Returns the deprecated APIs in use that have a removal release. */
    List<ApiUse> deprecatedApis() {
        return List.copyOf(deprecated);
    }

    /** The state of a host on which the script did not finish. */
    static ControlPlaneState unknown(String host, String reason) {
        return new ControlPlaneState(host, UNKNOWN + Probe.MEMBER + "=" + reason.replace('\n', ' '));
    }

    /** Whether every probe had a result and etcd is healthy. Anything else is worth another attempt. */
    boolean conclusive() {
        var etcd = etcd();
        return etcd.problem().isEmpty() && etcd.unknown().isEmpty();
    }

    EtcdFacts etcd() {
        var problem = problem();
        var unknown = unknown(problem.isEmpty());
        if (!problem.isEmpty() || unknown.containsKey(Probe.MEMBER)) {
            return new EtcdFacts(host, problem, 0, 0, List.of(), List.of(), unknown);
        }
        var alarms = StreamSupport.stream(answer("alarms").path("alarms").spliterator(), false)
                .map(alarm -> alarm.path("alarm").asText())
                .filter(alarm -> !alarm.isEmpty() && !alarm.equals("NONE"))
                .distinct()
                .sorted()
                .toList();
        return new EtcdFacts(
                host,
                "",
                EtcdResponses.voting(answer("members")),
                answer("status").path("dbSize").asLong(),
                alarms,
                EtcdResponses.unlike(answer("members"), stored),
                unknown);
    }

    /** Only direct evidence counts: a refused connection, or etcd's own report. */
    private String problem() {
        var health = answer("health");
        if (!health.has("health") || EtcdResponses.healthy(health)) {
            return values.getOrDefault("refused", "");
        }
        var reason = health.path("reason").asText();
        return reason.isEmpty() ? "it reports no reason" : reason;
    }

    private Map<Probe, String> unknown(boolean includingMember) {
        var unknown = new EnumMap<Probe, String>(Probe.class);
        // Each response is an error object, or no JSON at all, unless it has this field.
        Stream.of("health/health", "members/members", "status/dbSize", "alarms/header")
                .map(path -> path.split("/"))
                .filter(path -> !answer(path[0]).has(path[1]))
                .findFirst()
                .ifPresent(path -> unknown.put(Probe.MEMBER, unreadable(path[0])));
        for (var probe : Probe.values()) {
            Optional.ofNullable(values.get(UNKNOWN + probe)).ifPresent(reason -> unknown.put(probe, reason));
        }
        if (!includingMember) {
            unknown.remove(Probe.MEMBER);
        }
        return unknown;
    }

    private String unreadable(String key) {
        var message = answer(key).path("message").asText();
        return "its " + key + " request returned " + (message.isEmpty() ? "no readable response" : message);
    }

    private void deprecated(String line) {
        var labels = new TreeMap<String, String>();
        var matcher = LABEL.matcher(line);
        while (matcher.find()) {
            labels.put(matcher.group(1), matcher.group(2));
        }
        var removed = labels.getOrDefault("removed_release", "");
        if (!removed.isEmpty()) {
            var group = labels.getOrDefault("group", "");
            var resource = Arrays.asList(labels.getOrDefault("resource", ""), labels.getOrDefault("subresource", ""));
            deprecated.add(new ApiUse(
                    (group.isEmpty() ? "" : group + "/") + labels.getOrDefault("version", ""),
                    String.join("/", resource).replaceFirst("/$", ""),
                    removed,
                    host));
        }
    }

    private JsonNode answer(String key) {
        return parse(values.getOrDefault(key, "{}"));
    }

    private static JsonNode parse(String json) {
        try {
            return JSON.readTree(json);
        } catch (JsonProcessingException e) {
            // An unreadable response lacks the expected fields and is reported as unknown.
            return JSON.createObjectNode();
        }
    }
}
