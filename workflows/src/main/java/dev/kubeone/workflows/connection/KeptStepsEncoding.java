package dev.kubeone.workflows.connection;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;

/**
 * Compact encoding of the steps that are up to date. Adjacent hosts with the same steps share an entry: {@code
 * {"hosts": ["w-1", "w-2"], "titles": […]}}. The order is preserved.
 */
final class KeptStepsEncoding {
    private static final String HOST = "host";
    private static final String TITLE = "title";
    private static final String HOSTS = "hosts";
    private static final String TITLES = "titles";

    private KeptStepsEncoding() {}

    static ArrayNode shorten(ArrayNode kept) {
        var each = JsonNodeFactory.instance.arrayNode();
        for (var one : kept) {
            var last = each.get(each.size() - 1);
            if (last == null || !last.get(HOSTS).get(0).equals(one.get(HOST))) {
                last = each.addObject();
                ((ObjectNode) last).putArray(HOSTS).add(one.get(HOST));
                ((ObjectNode) last).putArray(TITLES);
            }
            ((ArrayNode) last.get(TITLES)).add(one.get(TITLE));
        }
        return joined(each);
    }

    private static ArrayNode joined(ArrayNode each) {
        var all = JsonNodeFactory.instance.arrayNode();
        for (var one : each) {
            var last = all.get(all.size() - 1);
            if (last != null && last.get(TITLES).equals(one.get(TITLES))) {
                ((ArrayNode) last.get(HOSTS)).addAll((ArrayNode) one.get(HOSTS));
            } else {
                all.add(one);
            }
        }
        return all;
    }

    static ArrayNode expand(ArrayNode kept) {
        var all = JsonNodeFactory.instance.arrayNode();
        for (var one : kept) {
            if (one.has(HOSTS)) {
                one.get(HOSTS).forEach(host -> one.get(TITLES).forEach(title -> add(all, host, title)));
            } else {
                all.add(one);
            }
        }
        return all;
    }

    private static void add(ArrayNode all, JsonNode host, JsonNode title) {
        all.addObject().<ObjectNode>set(HOST, host).set(TITLE, title);
    }
}
