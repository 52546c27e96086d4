package dev.kubeone.model.facts;

import java.util.List;

/**
 * One line from the collector of a host check. The check reads its lines into a typed record.
 *
 * @param key the check's name and a component of that record: "etcd.alarm"
 */
public record CheckFact(String key, List<String> values) {
    /** The component for a probe that failed or timed out. Its values are what was probed and the reason. */
    public static final String UNKNOWN = "unknown";

    /** Like {@link #UNKNOWN}, for an entire collector. Its other facts may be missing. */
    public static final String INCOMPLETE = "incomplete";

    public CheckFact {
        values = List.copyOf(values);
    }

    public static CheckFact of(String key, String... values) {
        return new CheckFact(key, List.of(values));
    }

    /** Whether it belongs to this component, in any check. */
    public boolean is(String component) {
        return key.endsWith("." + component);
    }

    /** The value at an index, or "". */
    public String value(int index) {
        return index < values.size() ? values.get(index) : "";
    }
}
