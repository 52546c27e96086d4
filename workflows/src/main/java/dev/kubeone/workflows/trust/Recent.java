package dev.kubeone.workflows.trust;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/** Creates thread-safe maps that forget the entry that has been unused for the longest time. */
public final class Recent {

    private Recent() {}

    public static <K, V> Map<K, V> atMost(int most) {
        return Collections.synchronizedMap(new LinkedHashMap<>(16, 0.75f, true) {
            private static final long serialVersionUID = 1L;

            @Override
            protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
                return size() > most;
            }
        });
    }
}
