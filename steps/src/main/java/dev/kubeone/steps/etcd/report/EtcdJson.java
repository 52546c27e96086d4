package dev.kubeone.steps.etcd.report;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import dev.kubeone.model.json.Json;
import java.math.BigInteger;
import java.util.List;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** The conventions of etcd's JSON. */
public final class EtcdJson {

    private EtcdJson() {}

    /** Returns a missing node if the text is not JSON. Callers report that as a response without the expected fields. */
    public static JsonNode parse(String text) {
        try {
            return Json.MAPPER.readTree(text);
        } catch (JsonProcessingException notJson) {
            return Json.MAPPER.missingNode();
        }
    }

    /** Converts an unsigned decimal ID to hexadecimal; "" if there is none. */
    static String id(JsonNode id) {
        return id.asText().matches("[1-9]\\d*") ? new BigInteger(id.asText()).toString(16) : "";
    }

    static Stream<JsonNode> elements(JsonNode array) {
        return StreamSupport.stream(array.spliterator(), false);
    }

    static List<String> texts(JsonNode array) {
        return elements(array).map(JsonNode::asText).toList();
    }
}
