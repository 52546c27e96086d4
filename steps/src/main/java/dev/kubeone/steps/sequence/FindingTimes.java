package dev.kubeone.steps.sequence;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.kubeone.model.json.Json;
import dev.kubeone.steps.plan.ClusterView;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Tracks when each finding first appeared. The records are stored in the cluster, as one JSON entry next to the addon
 * digests, so that all workers share them.
 */
public final class FindingTimes {
    /** Does not collide with any addon name. */
    private static final String KEY = "findings.json";

    private static final JsonMapper JSON = JsonMapper.builder()
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();
    private static final TypeReference<TreeMap<String, FindingRecord>> RECORDS = new TypeReference<>() {};

    private FindingTimes() {}

    /** Returns epoch milliseconds, or 0 for a new finding. */
    static long since(ClusterView view, String id) {
        var records = read(view.facts().api().applied(), List.of(id));
        return records.containsKey(id) ? records.get(id).since() : 0;
    }

    /**
     * Returns the stored records by finding ID. Unreadable records are ignored, so their start time is unknown.
     *
     * @param data all entries of the applied record
     * @param ids the current finding IDs, needed because the keys of older versions are lossy
     */
    public static Map<String, FindingRecord> read(Map<String, String> data, Collection<String> ids) {
        if (!data.containsKey(KEY)) {
            return LegacyFindings.read(data, ids);
        }
        try {
            return JSON.readValue(data.get(KEY), RECORDS);
        } catch (JsonProcessingException changedByHand) {
            return new TreeMap<>();
        }
    }

    /** Returns the entries that store the records, or none if there are no records. */
    public static Map<String, String> data(Map<String, FindingRecord> records) {

        return records.isEmpty() ? Map.of() : Map.of(KEY, Json.text(JSON, new TreeMap<>(records)));
    }

    /** Whether an entry stores findings. */
    public static boolean isKey(String name) {
        return name.equals(KEY) || LegacyFindings.isKey(name);
    }
}
