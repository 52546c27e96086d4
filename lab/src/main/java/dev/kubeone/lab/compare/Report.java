package dev.kubeone.lab.compare;

import dev.kubeone.catalog.components.Upstream.Difference;
import java.util.ArrayList;
import java.util.List;

/** The omissions of a comparison, checked against the differences that {@code component.yaml} records. */
record Report(List<Omission> omissions, List<Difference> recorded) {
    /** Whether every omission is recorded and every recorded difference still occurs. */
    boolean passed() {
        return unexplained().isEmpty() && obsolete().isEmpty();
    }

    List<String> lines() {
        var lines = new ArrayList<String>();
        section(lines, "Accepted:", accepted());
        section(lines, "Missing; add to the component, or record under upstream.differences:", unexplained());
        section(lines, "Recorded but no longer different; remove from upstream.differences:", obsolete());
        lines.add("%d missing, %d accepted, %d obsolete"
                .formatted(
                        unexplained().size(),
                        omissions.size() - unexplained().size(),
                        obsolete().size()));
        return lines;
    }

    private List<String> accepted() {
        var lines = new ArrayList<String>();
        for (var difference : recorded) {
            var accepted = omissions.stream()
                    .filter(omission -> accepts(difference, omission))
                    .map(Omission::line)
                    .toList();
            section(lines, difference.reason(), accepted);
        }
        return lines;
    }

    private List<String> unexplained() {
        return omissions.stream()
                .filter(omission -> recorded.stream().noneMatch(difference -> accepts(difference, omission)))
                .map(Omission::line)
                .toList();
    }

    /** Each item that is missing in none of its places, and each place in which none of the items is missing. */
    private List<String> obsolete() {
        var lines = new ArrayList<String>();
        for (var difference : recorded) {
            var accepted = omissions.stream()
                    .filter(omission -> accepts(difference, omission))
                    .toList();
            difference.missing().stream()
                    .filter(item -> accepted.stream().noneMatch(omission -> omission.isNamedBy(item)))
                    .forEach(item -> lines.add(String.join(", ", difference.in()) + ": " + item));
            difference.in().stream()
                    .filter(place ->
                            !accepted.isEmpty() && accepted.stream().noneMatch(omission -> omission.isIn(place)))
                    .forEach(place -> lines.add(place + ": " + String.join(", ", difference.missing())));
        }
        return lines;
    }

    private static boolean accepts(Difference difference, Omission omission) {
        return difference.missing().stream().anyMatch(omission::isNamedBy)
                && difference.in().stream().anyMatch(omission::isIn);
    }

    private static void section(List<String> lines, String heading, List<String> content) {
        if (!content.isEmpty()) {
            lines.add(heading);
            content.forEach(line -> lines.add("  " + line));
        }
    }
}
