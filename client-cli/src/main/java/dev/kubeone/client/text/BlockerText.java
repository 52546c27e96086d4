package dev.kubeone.client.text;

import dev.kubeone.model.plan.Blocker;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Stream;

/** Formats blockers and their advice. A blocker that is identical on several hosts is printed once. */
final class BlockerText {
    private BlockerText() {}

    /** @param all whether to list every host, regardless of their number */
    static List<String> lines(List<Blocker> blockers, boolean all) {
        var places = new LinkedHashMap<List<String>, List<String>>();
        blockers.forEach(blocker -> {
            var explanation = FailureText.Explanation.of(blocker.why(), blocker.next());
            var same = places.computeIfAbsent(
                    List.of(explanation.cause() + " [" + blocker.guard() + "]", explanation.advice()),
                    any -> new ArrayList<>());
            if (!blocker.where().isEmpty() && !same.contains(blocker.where())) {
                same.add(blocker.where());
            }
        });
        return places.entrySet().stream()
                .flatMap(entry -> Stream.of(
                        "  x " + HostNames.prefix(entry.getValue(), all)
                                + entry.getKey().get(0),
                        "    → " + entry.getKey().get(1)))
                .toList();
    }
}
