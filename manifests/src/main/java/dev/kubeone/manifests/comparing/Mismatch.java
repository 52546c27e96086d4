package dev.kubeone.manifests.comparing;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A location at which two documents differ.
 *
 * @param pattern the path with {@code []} in place of each list index
 * @param before a missing node if the value was added
 * @param after a missing node if the value was removed
 */
record Mismatch(String path, String pattern, JsonNode before, JsonNode after) {
    /** The fields that identify the items of each list. The first field that an item has is used. */
    private static final Map<String, List<String>> NAMES = Map.of(
            "controlPlane.hosts", List.of("publicAddress", "privateAddress"),
            "staticWorkers.hosts", List.of("publicAddress", "privateAddress"),
            "controlPlane.nodeSets", List.of("name"),
            "dynamicWorkers", List.of("name"),
            "addons.addons", List.of("name"),
            "helmReleases", List.of("releaseName", "chart"));

    static List<Mismatch> leaves(JsonNode before, JsonNode after) {
        List<Mismatch> leaves = new ArrayList<>();
        compare("", "", before, after, leaves);
        return leaves;
    }

    private static void compare(String path, String pattern, JsonNode before, JsonNode after, List<Mismatch> leaves) {
        if (before.equals(after)) {
            return;
        }
        if (before.isObject() && after.isObject()) {
            keys(before, after)
                    .forEach(key -> compare(
                            joined(path, key), joined(pattern, key), before.path(key), after.path(key), leaves));
        } else if (NAMES.containsKey(pattern)) {
            items(path, pattern, before, after, leaves);
        } else {
            leaves.add(new Mismatch(path, pattern, before, after));
        }
    }

    private static void items(String path, String pattern, JsonNode before, JsonNode after, List<Mismatch> leaves) {
        Map<String, JsonNode> old = named(pattern, before);
        Map<String, JsonNode> wanted = named(pattern, after);
        Set<String> names = new LinkedHashSet<>(old.keySet());
        names.addAll(wanted.keySet());
        for (String name : names) {
            compare(
                    path + "[" + name + "]",
                    pattern + "[]",
                    old.getOrDefault(name, MissingNode.getInstance()),
                    wanted.getOrDefault(name, MissingNode.getInstance()),
                    leaves);
        }
    }

    private static Map<String, JsonNode> named(String pattern, JsonNode list) {
        Map<String, JsonNode> named = new LinkedHashMap<>();
        for (JsonNode item : list) {
            String name = NAMES.getOrDefault(pattern, List.of()).stream()
                    .map(field -> item.path(field).asText(""))
                    .filter(text -> !text.isEmpty())
                    .findFirst()
                    .orElse("?");
            String unique = name;
            for (int i = 2; named.containsKey(unique); i++) {
                unique = name + " " + i;
            }
            named.put(unique, item);
        }
        return named;
    }

    private static Set<String> keys(JsonNode before, JsonNode after) {
        Set<String> keys = new LinkedHashSet<>();
        before.fieldNames().forEachRemaining(keys::add);
        after.fieldNames().forEachRemaining(keys::add);
        return keys;
    }

    private static String joined(String parent, String name) {
        return parent.isEmpty() ? name : parent + "." + name;
    }
}
