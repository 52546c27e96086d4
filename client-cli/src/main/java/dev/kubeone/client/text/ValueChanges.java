package dev.kubeone.client.text;

import dev.kubeone.client.terminal.Colors;
import dev.kubeone.model.plan.Count;
import dev.kubeone.model.plan.Difference;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Moves changed values out of the reason of a step or a finding, onto lines of their own: {@code ~ name: old → new}.
 *
 * @param reason is kept as it is unless it consists of the differences
 */
record ValueChanges(String reason, List<Difference> differences) {
    String summary() {
        var values = values().size();
        if (values == 0) {
            return reason;
        }
        var others = differences.stream().filter(each -> !isValue(each)).map(Difference::sentence);
        return Stream.concat(others, Stream.of(Count.of(values, "value") + (values == 1 ? " differs" : " differ")))
                .collect(Collectors.joining("; "));
    }

    List<String> lines(Colors ink) {
        return values().stream()
                .map(each ->
                        "      " + ink.attention("~") + " " + each.path() + ": " + each.is() + " → " + each.should())
                .toList();
    }

    private List<Difference> values() {
        return reason.equals(Difference.sentences(differences))
                ? differences.stream().filter(ValueChanges::isValue).toList()
                : List.of();
    }

    private static boolean isValue(Difference difference) {
        return !difference.path().isEmpty()
                && !difference.is().startsWith("sha256:")
                && !difference.is().equals(Difference.PRESENT)
                && !difference.should().equals(Difference.PRESENT);
    }
}
