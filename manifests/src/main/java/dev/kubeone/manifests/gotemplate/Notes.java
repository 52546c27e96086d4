package dev.kubeone.manifests.gotemplate;

import dev.kubeone.manifests.gotemplate.Syntax.Operand;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Collects the diagnostics and the edits for one template. */
final class Notes {
    private final String text;
    private final Map<Integer, TemplateDiagnostic> problems = new TreeMap<>();
    private final Map<Integer, TemplateDiagnostic> warnings = new TreeMap<>();
    private final Set<Edit> edits = new LinkedHashSet<>();
    private final Map<String, String> definitions = new TreeMap<>();

    private record Edit(int start, int end, String text) {}

    Notes(String text) {
        this.text = text;
    }

    String source(int start, int end) {
        return text.substring(start, end);
    }

    String source(Operand operand) {
        return source(operand.start(), operand.end());
    }

    int line(int offset) {
        return 1 + (int) text.chars().limit(offset).filter(each -> each == '\n').count();
    }

    void problem(int offset, String message, String hint) {
        problems.computeIfAbsent(offset, at -> diagnostic(at, message, hint));
    }

    void unavailable(int start, int end, Go.Unavailable value) {
        problem(start, source(start, end) + " " + value.why(), value.hint());
    }

    void warning(int offset, String message, String hint) {
        warnings.computeIfAbsent(offset, at -> diagnostic(at, message, hint));
    }

    private TemplateDiagnostic diagnostic(int offset, String message, String hint) {
        return new TemplateDiagnostic(line(offset), offset - text.lastIndexOf('\n', offset - 1), message, hint);
    }

    /** Of overlapping replacements, the outer one applies; of equal ones, the first. */
    void replace(int start, int end, String replacement) {
        edits.add(new Edit(start, end, replacement));
    }

    void replace(Operand operand, String replacement) {
        replace(operand.start(), operand.end(), replacement);
    }

    void define(String name, String body) {
        definitions.put(name, body);
    }

    List<TemplateDiagnostic> problems() {
        return List.copyOf(problems.values());
    }

    List<TemplateDiagnostic> warnings() {
        return List.copyOf(warnings.values());
    }

    /** Returns the text with the edits applied. Every line keeps its number. */
    String edited() {
        var sorted = new ArrayList<>(edits);
        // An insertion precedes a replacement that starts at the same place.
        sorted.sort(Comparator.comparingInt(Edit::start)
                .thenComparing(edit -> edit.end() > edit.start())
                .thenComparing(Edit::end, Comparator.reverseOrder()));
        var result = new StringBuilder();
        var at = 0;
        for (var edit : sorted) {
            if (edit.start() >= at) {
                result.append(text, at, edit.start()).append(edit.text());
                at = edit.end();
            }
        }
        result.append(text, at, text.length());
        definitions.forEach((name, body) -> result.append("{{ define \"" + name + "\" }}" + body + "{{ end }}"));
        return result.toString();
    }
}
