package dev.kubeone.lab.compare;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;

/** Finds our counterpart of each upstream workload or container. */
final class Pairing {
    private Pairing() {}

    /**
     * Ours by upstream's. Each of ours is used once, and only where it is the only one that a criterion selects.
     *
     * @param criteria take upstream's and ours; the most reliable comes first
     */
    static <T> Map<T, T> of(List<T> upstream, List<T> ours, List<BiPredicate<T, T>> criteria) {
        var pairs = new LinkedHashMap<T, T>();
        var free = new ArrayList<>(ours);
        for (var criterion : criteria) {
            for (var theirs : upstream) {
                var candidates =
                        free.stream().filter(our -> criterion.test(theirs, our)).toList();
                if (!pairs.containsKey(theirs) && candidates.size() == 1) {
                    pairs.put(theirs, candidates.get(0));
                    free.remove(candidates.get(0));
                }
            }
        }
        return pairs;
    }
}
