package dev.kubeone.steps.observe;

import dev.kubeone.model.facts.SafetyFacts.ApiUse;
import dev.kubeone.model.facts.SafetyFacts.EtcdFacts;
import dev.kubeone.model.facts.SafetyFacts.Probe;
import dev.kubeone.model.health.Health;
import dev.kubeone.steps.etcd.report.MemberReport;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Reads what {@code control-plane-state.sh} prints about one host. */
final class ControlPlaneState {
    private static final String UNKNOWN = "unknown.";
    private static final Pattern LABEL = Pattern.compile("(\\w+)=\"([^\"]*)\"");

    private final String host;
    private final Map<String, String> values = new TreeMap<>();
    private final List<ApiUse> deprecated = new ArrayList<>();
    private final MemberReport member;

    ControlPlaneState(String host, String output) {
        this.host = host;
        this.member = MemberReport.of(output);
        output.lines().forEach(line -> {
            if (line.startsWith("deprecated=")) {
                deprecated(line);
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
        var health = member.health();
        var unknown = new EnumMap<Probe, String>(Probe.class);
        if (health.health() == Health.UNKNOWN) {
            unknown.put(Probe.MEMBER, health.reason());
        }
        for (var probe : Probe.values()) {
            Optional.ofNullable(values.get(UNKNOWN + probe)).ifPresent(reason -> unknown.put(probe, reason));
        }
        if (health.health() != Health.HEALTHY) {
            var problem = health.health() == Health.UNHEALTHY ? health.reason() : "";
            return new EtcdFacts(host, problem, 0, 0, List.of(), List.of(), unknown);
        }
        var status = member.status();
        return new EtcdFacts(
                host,
                "",
                member.startedVoters(),
                status.bytes(),
                status.alarmTypes(),
                member.storedDifferences(),
                unknown);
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
}
