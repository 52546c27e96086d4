package dev.kubeone.manifests.gotemplate;

import dev.kubeone.catalog.resources.Resource;
import dev.kubeone.catalog.templates.GoLiterals;
import dev.kubeone.manifests.gotemplate.Syntax.Command;
import dev.kubeone.manifests.gotemplate.Token.Kind;
import dev.kubeone.manifests.schema.Suggestions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What templates can call in addition to the engine's own functions.
 *
 * @param functions a {@link Go.Callable}, a {@link Go.Unavailable}, or the result of a function without arguments
 * @param methods the methods that take arguments; each belongs to only one value
 * @param definitions named templates that the bodies of functions include
 */
public record Vocabulary(
        Map<String, Object> functions, Map<String, Go.Callable> methods, Map<String, String> definitions) {
    /** The functions of Go, Sprig and Helm. */
    public static final Set<String> OF_ENGINE = engineFunctions();

    /** Replaces a call. The engine resolves names while parsing, so this includes calls that are never executed. */
    void translate(Command command, Notes notes) {
        var head = command.head();
        var base = head.base();
        if (base.kind() == Kind.WORD) {
            function(base, notes);
        }
        if (!head.fields().isEmpty() && command.hasArguments()) {
            var name = head.fields().get(head.fields().size() - 1).text().substring(1);
            Optional.ofNullable(methods.get(name))
                    .ifPresent(method -> notes.replace(head, call(name, method, head.start(), notes)));
        }
    }

    private void function(Token word, Notes notes) {
        var name = word.text();
        var function = functions.get(name);
        if (function instanceof Go.Callable callable) {
            notes.replace(word.start(), word.end(), call(name, callable, word.start(), notes));
        } else if (function instanceof Go.Unavailable unavailable) {
            var failure = "line " + notes.line(word.start()) + ": " + name + " " + unavailable.why();
            notes.replace(word.start(), word.end(), "print (fail " + GoLiterals.of(failure) + ")");
        } else if (function != null) {
            notes.replace(word.start(), word.end(), GoLiterals.of(function));
        } else if (!OF_ENGINE.contains(name) && !List.of("true", "false", "nil").contains(name)) {
            var names = Stream.concat(OF_ENGINE.stream(), functions.keySet().stream())
                    .toList();
            notes.problem(
                    word.start(),
                    "function \"" + name + "\" is not defined",
                    Suggestions.to(name, names)
                            .map(Suggestions::didYouMean)
                            .orElse("If the file is not a template, set disableTemplating for its addon"));
        }
    }

    private String call(String name, Go.Callable callable, int offset, Notes notes) {
        if (!callable.call().isEmpty()) {
            return callable.call();
        }
        var line = String.valueOf(notes.line(offset));
        var template = "kubeone." + name + "." + line;
        notes.define(template, callable.body().replace(Go.Callable.LINE, line));
        definitions.forEach((shared, body) -> {
            if (callable.body().contains(GoLiterals.of(shared))) {
                notes.define(shared, body);
            }
        });
        return "include " + GoLiterals.of(template);
    }

    private static Set<String> engineFunctions() {
        return Set.of(
                new Resource(Vocabulary.class, "functions.txt").text().strip().split("\\s+"));
    }
}
