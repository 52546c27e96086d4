package dev.kubeone.workflows.connection;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

/** Encodes each host in a list as a delta from the previous one: {@code {"likeLast": true, "host": "w-7", …}}. */
final class HostDeltaEncoding {
    private static final String LIKE_LAST = "likeLast";

    private HostDeltaEncoding() {}

    /** @param list an array of objects, or null */
    static void shorten(JsonNode list) {
        if (!(list instanceof ArrayNode all)) {
            return;
        }
        for (var n = all.size() - 1; n > 0; n--) {
            var small = all.objectNode().put(LIKE_LAST, true);
            all.set(n, small.setAll(JsonChange.between((ObjectNode) all.get(n - 1), (ObjectNode) all.get(n))));
        }
    }

    /** @param list an array of objects, or null */
    static void expand(JsonNode list) {
        if (!(list instanceof ArrayNode all)) {
            return;
        }
        for (var n = 1; n < all.size(); n++) {
            if (all.get(n) instanceof ObjectNode small && small.remove(LIKE_LAST) != null) {
                var whole = ((ObjectNode) all.get(n - 1)).deepCopy();
                JsonChange.apply(small, whole);
                all.set(n, whole);
            }
        }
    }
}
