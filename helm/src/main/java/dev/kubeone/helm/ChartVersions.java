package dev.kubeone.helm;

import dev.kubeone.catalog.templates.BadTemplateException;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Selects a chart version with Helm's own implementation of version ranges. */
public final class ChartVersions {
    /** Other tags, such as {@code latest}, would fail the template. */
    private static final Pattern VERSION = Pattern.compile("v?\\d{1,18}(\\.\\d{1,18}){0,2}"
            + "(-(?!0\\d+\\b)[\\p{Alnum}-]+(\\.(?!0\\d+\\b)[\\p{Alnum}-]+)*)?(\\+[\\p{Alnum}-]+(\\.[\\p{Alnum}-]+)*)?");

    private static final String NEWEST = """
            {{ $best := "" }}{{ range .versions }}{{ if semverCompare $.range . }}
            {{ if or (not $best) (gt ((semver .).Compare (semver $best)) 0) }}{{ $best = . }}{{ end }}
            {{ end }}{{ end }}{{ $best }}""";

    private ChartVersions() {}

    /**
     * Returns the wanted version if it exists, and otherwise the newest one in that range.
     *
     * @param wanted a version or range, or "" for the newest that is not a prerelease
     * @throws HelmFailedException if the range is invalid
     */
    public static Optional<String> select(String wanted, Collection<String> available) {
        if (available.contains(wanted)) {
            return Optional.of(wanted);
        }
        var data = Map.of(
                "range",
                wanted.isEmpty() ? "*" : wanted,
                "versions",
                available.stream().filter(VERSION.asMatchPredicate()).toList());
        try {
            return new HelmTemplates()
                    .render(Map.of("version", NEWEST), data).values().stream()
                            .map(String::strip)
                            .filter(version -> !version.isEmpty())
                            .findFirst();
        } catch (BadTemplateException e) {
            throw new HelmFailedException(String.valueOf(e.getMessage()).replaceFirst("(?s).*semverCompare: ", ""));
        }
    }
}
