package dev.kubeone.manifests.gotemplate;

import java.util.List;
import java.util.Set;

/**
 * A template that was checked against its data.
 *
 * @param text the equivalent for the engine, valid only for this data and only if there are no problems
 * @param outline the output of every branch that may be taken, once each, with {@link #UNKNOWN} for computed values
 */
public record CheckedTemplate(
        String text, String outline, List<TemplateDiagnostic> problems, List<TemplateDiagnostic> warnings) {
    public static final String UNKNOWN = "{{}}";

    /** Functions that modify a map, after which its known entries prove nothing. */
    private static final Set<String> MODIFYING =
            Set.of("set", "unset", "merge", "mergeOverwrite", "mustMerge", "mustMergeOverwrite");

    public static CheckedTemplate of(String text, Go.Struct data, Vocabulary vocabulary) {
        var notes = new Notes(text);
        var outline = "";
        try {
            var syntax = Parser.parse(text);
            syntax.commands().forEach(command -> vocabulary.translate(command, notes));
            LoopLimit.apply(text, notes);
            var modifies = syntax.commands().stream()
                    .anyMatch(command ->
                            MODIFYING.stream().anyMatch(command.head().base()::is));
            outline = new Walk(
                            syntax, new Selection(notes, PlainData.of(List.of(text)), modifies), vocabulary.functions())
                    .with(Possible.of(data));
        } catch (SyntaxException e) {
            notes.problem(
                    e.offset(),
                    String.valueOf(e.getMessage()),
                    "If the file is not a template, set disableTemplating for its addon");
        }
        return new CheckedTemplate(notes.edited(), outline, notes.problems(), notes.warnings());
    }
}
