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
     * Maps each upstream item to ours. Each of our items is used once, and only if it is the only match for a
     * criterion.
     *
     * @param criteria predicates on an upstream item and one of ours, most reliable first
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
