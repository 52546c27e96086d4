package dev.kubeone.steps.etcd;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** What the JSON means that an etcd member answers with. */
public final class EtcdResponses {
    private EtcdResponses() {}

    /** Of {@code /health}. */
    public static boolean healthy(JsonNode health) {
        return health.path("health").asText().equals("true");
    }

    /** Why {@code /health} is not well, in etcd's own words: ": ALARM NOSPACE", or "". */
    public static String reason(JsonNode health) {
        var reason = health.path("reason").asText();
        return reason.isEmpty() ? "" : ": " + reason;
    }

    /** Of {@code /v3/cluster/member/list}: members that have started and have a vote. */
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
     * How the members in etcd's database differ from those that it answers with.
     *
     * @param list the answer of {@code /v3/cluster/member/list}
     * @param stored members as the database holds them; none where it was not read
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
                found.add(named(member) + " has a vote, and is held for a learner");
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
