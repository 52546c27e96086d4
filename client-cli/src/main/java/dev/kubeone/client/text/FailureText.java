package dev.kubeone.client.text;

import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.run.RunState;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Formats a failure for text output. A cause often quotes another failure, so this class removes repeated prefixes and
 * combines the advice of both.
 */
public final class FailureText {
    /** The separator before advice. An arrow before a number, as in "1.33 → 1.34", is not one. */
    private static final Pattern ADVICE = Pattern.compile(" → (?!v?\\d)");

    private FailureText() {}

    /** A cause that contains no advice, and the advice for it. */
    record Explanation(String cause, String advice) {
        static Explanation of(String why, String next) {
            var parts = ADVICE.split(why, 2);
            if (parts.length == 1) {
                return new Explanation(why, next);
            }
            if (parts[1].contains(next)) {
                return new Explanation(parts[0], parts[1]);
            }
            return new Explanation(
                    parts[0], next.contains(parts[1]) ? next : parts[1].replaceFirst("[.]$", "") + "; " + next);
        }
    }

    public static String of(Failure failure) {
        var explanation = explanation(failure);
        return new Failure(failure.kind(), failure.what(), failure.where(), explanation.cause(), explanation.advice())
                .sentence();
    }

    /** Formats the failure of a run. A refused run attempted nothing, so the action is omitted. */
    public static String of(Failure failure, RunState state) {
        return state == RunState.REFUSED ? place(failure) + causeAndAdvice(failure) : of(failure);
    }

    /** Formats the failure of a step for a line that already shows the host and the title of the step. */
    static String ofStep(Failure failure, String host, String title) {
        return (failure.where().equals(host) ? "" : place(failure))
                + (failure.what().equals(title) ? "" : "could not " + failure.what() + ": ")
                + causeAndAdvice(failure);
    }

    private static String place(Failure failure) {
        return failure.where().isEmpty() ? "" : failure.where() + ": ";
    }

    private static String causeAndAdvice(Failure failure) {
        var explanation = explanation(failure);
        return explanation.cause() + (explanation.advice().isEmpty() ? "" : " → " + explanation.advice());
    }

    private static Explanation explanation(Failure failure) {
        var why = failure.why();
        for (var prefix : List.of(failure.where() + ": ", failure.what() + ": ")) {
            why = why.startsWith(prefix) ? why.substring(prefix.length()) : why;
        }
        return Explanation.of(why, failure.next());
    }
}
