package dev.kubeone.manifests.gotemplate;

import dev.kubeone.catalog.limits.InputLimit;
import dev.kubeone.manifests.gotemplate.Token.Kind;
import java.math.BigInteger;
import java.util.List;
import java.util.Set;

/** Bounds the loops of a template, because the engine's memory is outside the worker's heap and has no limit. */
final class LoopLimit {
    private static final String DECLARATION = "$kubeoneIterations := 0";
    private static final String ITERATION =
            "$kubeoneIterations = add1 $kubeoneIterations }}{{ if gt (int $kubeoneIterations) "
                    + InputLimit.LOOP_ITERATIONS.most() + " }}{{ fail \"line %d: the loops take more than "
                    + InputLimit.LOOP_ITERATIONS.text()
                    + "\" }}{{ end";
    private static final Set<String> SEQUENCES = Set.of("until", "seq");

    private LoopLimit() {}

    /** Adds a counter to the file and to each named template, and makes every iteration count. Lines keep their numbers. */
    static void apply(String text, Notes notes) {
        var tokens = Lexer.tokens(text);
        if (tokens.stream().noneMatch(token -> token.is("range") || isSequence(token))) {
            return;
        }
        notes.replace(0, 0, "{{ " + DECLARATION + " }}");
        var start = 0;
        for (var n = 0; n < tokens.size(); n++) {
            if (tokens.get(n).kind() == Kind.OPEN) {
                start = n + 1;
            } else if (tokens.get(n).kind() == Kind.CLOSE && n > start) {
                limit(tokens.subList(start, n), notes);
            }
        }
    }

    /** The addition ends with the action's own delimiter, which may trim what follows. */
    private static void limit(List<Token> action, Notes notes) {
        var first = action.get(0);
        var end = action.get(action.size() - 1).end();
        if (first.is("range")) {
            notes.replace(end, end, " }}{{ " + ITERATION.formatted(notes.line(first.start())));
        } else if (first.is("define") || first.is("block")) {
            notes.replace(end, end, " }}{{ " + DECLARATION);
        }
        for (var n = 1; n < action.size(); n++) {
            var number = action.get(n).text();
            if (isSequence(action.get(n - 1))
                    && number.matches("\\d+")
                    && new BigInteger(number).compareTo(BigInteger.valueOf(InputLimit.LOOP_ITERATIONS.most())) > 0) {
                notes.problem(
                        action.get(n).start(),
                        "the sequence has more than " + InputLimit.LOOP_ITERATIONS.text(),
                        "Use a smaller number");
            }
        }
    }

    private static boolean isSequence(Token token) {
        return SEQUENCES.stream().anyMatch(token::is);
    }
}
