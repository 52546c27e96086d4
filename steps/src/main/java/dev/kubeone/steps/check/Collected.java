package dev.kubeone.steps.check;

import dev.kubeone.model.facts.CheckFact;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The {@code key=value} lines of a host observation, to which checks add what they parse. A key can occur more than once.
 *
 * <p>The lines of collectors arrive interleaved. {@code @CHECK} starts an attempt and discards the previous one,
 * {@code @CHECK+TEXT} is the beginning of a line, and {@code @CHECK TEXT} is a line or its end.
 */
public final class Collected {
    private static final Pattern TAGGED = Pattern.compile("@(\\w+)(?:([ +])(.*))?", Pattern.DOTALL);
    private static final String CHECK = "check.";
    private static final String RAW = "raw.";

    private final Map<String, List<String>> values = new TreeMap<>();
    private final List<CheckFact> derived = new ArrayList<>();

    public Collected(String output) {
        lines(output).stream()
                .map(line -> line.split("=", 2))
                .filter(pair -> pair.length == 2)
                .forEach(pair -> put(pair[0], pair[1]));
    }

    /** Returns the complete lines of each collector's last attempt, and any lines without a collector. */
    public static List<String> lines(String output) {
        var lines = new TreeMap<String, List<String>>();
        var begun = new HashMap<String, StringBuilder>();
        for (var line : output.split("\n", -1)) {
            var tagged = TAGGED.matcher(line);
            var check = tagged.matches() ? tagged.group(1) : "";
            var own = lines.computeIfAbsent(check, any -> new ArrayList<>());
            if (check.isEmpty()) {
                own.add(line);
            } else if (tagged.group(2) == null) {
                own.clear();
                begun.remove(check);
            } else if (tagged.group(2).equals("+")) {
                begun.computeIfAbsent(check, any -> new StringBuilder()).append(tagged.group(3));
            } else {
                // A collector can be killed in the middle of a line.
                var start = begun.remove(check);
                var whole = start == null || tagged.group(3).startsWith("fact=" + CheckFact.INCOMPLETE + "\t")
                        ? tagged.group(3)
                        : start + tagged.group(3);
                own.add(whole.startsWith("fact=") ? CHECK + check + whole.substring("fact".length()) : whole);
            }
        }
        return lines.values().stream().flatMap(List::stream).toList();
    }

    public void put(String key, Object value) {
        values.computeIfAbsent(key, any -> new ArrayList<>()).add(value.toString());
    }

    public void add(CheckFact fact) {
        derived.add(fact);
    }

    public List<String> all(String key) {
        return values.getOrDefault(key, List.of());
    }

    /** The first value, or "". */
    public String text(String key) {
        return all(key).isEmpty() ? "" : all(key).get(0).strip();
    }

    /** The values of the keys with a prefix, by the rest of the key. */
    public Map<String, List<String>> withPrefix(String prefix) {
        var found = new TreeMap<String, List<String>>();
        values.forEach((key, list) -> {
            if (key.startsWith(prefix)) {
                found.put(key.substring(prefix.length()), list);
            }
        });
        return found;
    }

    /** The texts that collectors have passed with {@code raw}. */
    public List<String> allRaw(String name) {
        return all(RAW + name).stream()
                .map(text -> text.replace('\u001f', '\n'))
                .toList();
    }

    /** The text that a collector has passed with {@code raw}, or the file that it has passed with {@code show}. */
    public Optional<String> raw(String name) {
        return allRaw(name).stream().findFirst();
    }

    public Set<String> rawNames() {
        return withPrefix(RAW).keySet();
    }

    /** The host's clock. */
    public Instant now() {
        return Instant.ofEpochMilli(text("clock.ms").isEmpty() ? 0 : Long.parseLong(text("clock.ms")));
    }

    /** Sorted by check: collectors finish in any order, and a plan's digest must not depend on that. */
    public List<CheckFact> facts() {
        var facts = new ArrayList<CheckFact>();
        withPrefix(CHECK)
                .forEach((check, lines) -> lines.stream()
                        .distinct()
                        .map(line -> List.of(line.split("\t", -1)))
                        .forEach(parts ->
                                facts.add(new CheckFact(check + "." + parts.get(0), parts.subList(1, parts.size())))));
        facts.addAll(derived);
        return facts;
    }
}
