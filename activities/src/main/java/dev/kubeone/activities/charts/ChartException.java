package dev.kubeone.activities.charts;

import dev.kubeone.model.failure.FailureKind;

/** Thrown if a chart cannot be downloaded. */
final class ChartException extends Exception {
    private static final long serialVersionUID = 1;

    private final FailureKind kind;
    private final String next;

    ChartException(FailureKind kind, String why, String next) {
        super(why);
        this.kind = kind;
        this.next = next;
    }

    /** The manifest names something that does not exist or is not a chart. */
    static ChartException wrong(String why) {
        return new ChartException(
                FailureKind.MANIFEST,
                why,
                "cancel the run, correct the release's chart, version or URL, and apply again");
    }

    FailureKind kind() {
        return kind;
    }

    String next() {
        return next;
    }
}
