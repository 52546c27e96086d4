package dev.kubeone.steps.sequence;

import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;

/** Reads findings in the format of older versions, one entry each: {@code found.w-1..PrepareOs: 1730000000000?}. */
final class LegacyFindings {
    private static final String PREFIX = "found.";

    /** Does not occur in host or node names. */
    private static final String SLASH = "..";

    private static final String NOT_NOTIFIED = "?";

    private LegacyFindings() {}

    static boolean isKey(String name) {
        return name.startsWith(PREFIX);
    }

    static Map<String, FindingRecord> read(Map<String, String> data, Collection<String> ids) {
        var records = new TreeMap<String, FindingRecord>();
        data.forEach((name, value) -> {
            if (isKey(name)) {
                records.put(id(name, ids), record(value));
            }
        });
        return records;
    }

    /** Keys use a smaller character set than IDs, so the ID is found by encoding each candidate. */
    private static String id(String key, Collection<String> ids) {
        return ids.stream()
                .filter(id -> key(id).equals(key))
                .findFirst()
                .orElseGet(() -> key.substring(PREFIX.length()).replace(SLASH, "/"));
    }

    private static String key(String id) {
        return PREFIX + id.replace("/", SLASH).replaceAll("[^A-Za-z0-9._-]", "_");
    }

    private static FindingRecord record(String value) {
        var since = value.replace(NOT_NOTIFIED, "");
        return new FindingRecord(since.matches("\\d{1,15}") ? Long.parseLong(since) : 0, !value.endsWith(NOT_NOTIFIED));
    }
}
