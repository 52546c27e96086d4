package dev.kubeone.steps.etcd;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** Interprets the JSON responses of an etcd member. */
public final class EtcdResponses {
    private EtcdResponses() {}

    /** Interprets the response of {@code /health}. */
    public static boolean healthy(JsonNode health) {
        return health.path("health").asText().equals("true");
    }

    /** Returns the reason that {@code /health} reports, such as ": ALARM NOSPACE", or "". */
    public static String reason(JsonNode health) {
        var reason = health.path("reason").asText();
        return reason.isEmpty() ? "" : ": " + reason;
    }

    /** Counts the started voting members in the response of {@code /v3/cluster/member/list}. */
    public static int voting(JsonNode list) {
        var voting = 0;
        for (var member : list.path("members")) {
            if (!member.path("isLearner").asBoolean()
                    && !member.path("name").asText().isEmpty()) {
                voting++;
            }
        }
        return voting;
    }

    /**
     * Describes how the members in etcd's database differ from the members that etcd reports.
     *
     * @param list the response of {@code /v3/cluster/member/list}
     * @param stored the members in the database; empty if it was not read
     */
    public static List<String> unlike(JsonNode list, List<JsonNode> stored) {
        if (stored.isEmpty()) {
            return List.of();
        }
        var members = new TreeMap<String, JsonNode>();
        list.path("members").forEach(member -> members.put(member.path("ID").asText(), member));
        var found = new ArrayList<String>();
        for (var member : stored) {
            var known = members.remove(member.path("id").asText());
            if (known == null) {
                found.add(named(member) + " was removed");
            } else if (member.path("isLearner").asBoolean()
                    && !known.path("isLearner").asBoolean()) {
                found.add(named(member) + " is a voting member but is stored as a learner");
            }
        }
        members.values().forEach(member -> found.add(named(member) + " is missing"));
        return found.stream().sorted().toList();
    }

    private static String named(JsonNode member) {
        return member.path("name").asText() + " ("
                + member.path("peerURLs").path(0).asText() + ")";
    }
}
