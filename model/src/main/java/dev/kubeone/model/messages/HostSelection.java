package dev.kubeone.model.messages;

import dev.kubeone.model.manifest.HostConfig;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The options that limit a run to some hosts. A host must match both. See {@link RunOptions}.
 *
 * @param hosts hostnames or addresses; empty for all hosts
 * @param selector comma-separated requirements on labels, as for kubectl: {@code key=value}, {@code key!=value}, {@code key}
 *     or {@code !key}; "" for all hosts
 */
public record HostSelection(List<String> hosts, String selector) {
    private static final String KEY = "[A-Za-z0-9][\\w./-]*";
    private static final Pattern REQUIREMENT =
            Pattern.compile("!\\s*(" + KEY + ")|(" + KEY + ")\\s*(?:(==?|!=)\\s*([\\w.-]*))?");

    public HostSelection {
        hosts = List.copyOf(hosts);
    }

    public boolean all() {
        return hosts.isEmpty() && selector.isEmpty();
    }

    /** Returns the first part of the selector that is not a requirement. It matches no host. */
    public Optional<String> malformed() {
        return requirements()
                .filter(text -> !REQUIREMENT.matcher(text).matches())
                .findFirst();
    }

    public boolean includes(HostConfig host, Map<String, String> labels) {
        return (hosts.isEmpty() || hosts.stream().anyMatch(host::isCalled))
                && requirements().allMatch(text -> met(text, labels));
    }

    private Stream<String> requirements() {
        return selector.isEmpty()
                ? Stream.of()
                : Stream.of(selector.split(",", -1)).map(String::strip);
    }

    private static boolean met(String requirement, Map<String, String> labels) {
        var parts = REQUIREMENT.matcher(requirement);
        if (!parts.matches()) {
            return false;
        }
        if (parts.group(1) != null) {
            return !labels.containsKey(parts.group(1));
        }
        var value = labels.get(parts.group(2));
        return parts.group(3) == null
                ? value != null
                : parts.group(4).equals(value) != parts.group(3).equals("!=");
    }
}
