package dev.kubeone.steps.observe;

import dev.kubeone.hosts.Redactor;
import dev.kubeone.model.plan.Difference;
import java.util.regex.Pattern;

/** Keeps secrets out of the differences between objects. */
final class HiddenValues {
    /** A value, and the field manager that set it. */
    private static final Pattern VALUE = Pattern.compile("(?s)(.*?)((?:, set by \\S+)?)");

    /** What is too short to be a secret, such as a number of replicas. */
    private static final Pattern SHOWN =
            Pattern.compile(".{0,3}|true|false|" + Difference.ABSENT + "|" + Difference.PRESENT);

    private HiddenValues() {}

    static Difference redacted(Difference each, Redactor redactor) {
        return Difference.of(each.path(), redactor.redact(each.is()), redactor.redact(each.should()));
    }

    /** The live value may be an earlier version of the user's secret, which no redactor knows. */
    static Difference withoutValues(Difference each, Redactor redactor) {
        return each.path().isEmpty()
                ? redacted(each, redactor)
                : Difference.of(each.path(), withoutValue(each.is()), withoutValue(each.should()));
    }

    private static String withoutValue(String text) {
        var parts = VALUE.matcher(text);
        return parts.matches() && !SHOWN.matcher(parts.group(1)).matches() ? "[not shown]" + parts.group(2) : text;
    }
}
