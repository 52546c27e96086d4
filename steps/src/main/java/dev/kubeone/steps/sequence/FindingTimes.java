package dev.kubeone.steps.sequence;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.kubeone.steps.plan.ClusterView;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Since when something is found; the cluster itself remembers, so that every worker knows: in one entry beside the digests
 * of addons, as JSON.
 */
public final class FindingTimes {
    /** No addon has such a name. */
    private static final String KEY = "findings.json";

    private static final JsonMapper JSON = JsonMapper.builder()
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();
    private static final TypeReference<TreeMap<String, FindingRecord>> RECORDS = new TypeReference<>() {};

    private FindingTimes() {}

    /** Milliseconds since 1970, or 0 if it was not found before. */
    static long since(ClusterView view, String id) {
        var records = read(view.facts().api().applied(), List.of(id));
        return records.containsKey(id) ? records.get(id).since() : 0;
    }

    /**
     * What is remembered, by the findings' ids. A record that cannot be read is none: since when is then not known.
     *
     * @param data all that the cluster keeps
     * @param ids of findings now; what older versions wrote cannot be turned back into every id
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

    /** The entries that remember them; none where there is nothing to remember. */
    public static Map<String, String> data(Map<String, FindingRecord> records) {
        try {
            return records.isEmpty() ? Map.of() : Map.of(KEY, JSON.writeValueAsString(new TreeMap<>(records)));
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("could not serialize finding records", e);
        }
    }

    /** Whether an entry is of findings. */
    public static boolean isKey(String name) {
        return name.equals(KEY) || LegacyFindings.isKey(name);
    }
}
