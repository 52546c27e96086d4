package dev.kubeone.client.text;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;

/** Merges warnings of the form "HOST: text" that have the same text. */
final class WarningText {
    private WarningText() {}

    private record Warning(String text, boolean aboutHost) {}

    /**
     * @param hosts the known host names; any other prefix is part of the text
     * @param all whether to list every host, regardless of their number
     */
    static List<String> merged(List<String> warnings, Collection<String> hosts, boolean all) {
        var affected = new LinkedHashMap<Warning, List<String>>();
        warnings.stream().distinct().forEach(warning -> {
            var parts = warning.split(": ", 2);
            if (parts.length == 2 && hosts.contains(parts[0])) {
                affected.computeIfAbsent(new Warning(parts[1], true), any -> new ArrayList<>())
                        .add(parts[0]);
            } else {
                affected.put(new Warning(warning, false), List.of());
            }
        });
        return affected.entrySet().stream()
                .map(entry ->
                        HostNames.prefix(entry.getValue(), all) + entry.getKey().text())
                .toList();
    }
}
