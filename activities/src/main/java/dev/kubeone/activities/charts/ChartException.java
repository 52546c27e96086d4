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

    /** @param sent whether the request had the release's credentials */
    static ChartException denied(String why, boolean sent) {
        return new ChartException(
                FailureKind.CREDENTIALS,
                why,
                sent
                        ? "check that the release's auth is valid and may read this chart, then retry"
                        : "check the chart's name and set the release's auth, which is sent only to the server that the manifest names");
    }

    FailureKind kind() {
        return kind;
    }

    String next() {
        return next;
    }
}
