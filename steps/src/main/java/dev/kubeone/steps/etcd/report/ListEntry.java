package dev.kubeone.steps.etcd.report;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;

/**
 * An entry of etcd's member list.
 *
 * @param id hexadecimal, as etcdctl prints it
 * @param name "" if the member has not started
 */
public record ListEntry(String id, String name, List<String> peerUrls, List<String> clientUrls, boolean learner) {

    /** The client port calls the ID "ID"; the peer port and the database call it "id". */
    static ListEntry of(JsonNode json) {
        return new ListEntry(
                EtcdJson.id(json.has("ID") ? json.path("ID") : json.path("id")),
                json.path("name").asText(),
                EtcdJson.texts(json.path("peerURLs")),
                EtcdJson.texts(json.path("clientURLs")),
                json.path("isLearner").asBoolean());
    }

    public String peerUrl() {
        return peerUrls.isEmpty() ? "" : peerUrls.get(0);
    }

    String text() {
        return name + " (" + peerUrl() + ")";
    }
}
