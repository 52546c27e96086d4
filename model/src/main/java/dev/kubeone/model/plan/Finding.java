package dev.kubeone.model.plan;

import java.util.List;

/**
 * Something that is not as the manifest wants it, and that this plan leaves as it is.
 *
 * @param id the same in every plan that finds it
 * @param host display name of the host, or {@link PlannedStep#CLUSTER}
 * @param what what is, and what should be, in one line
 * @param next what a fix would do, or what a person should do
 * @param sinceMs when it was first found, in milliseconds since 1970; 0 if now
 * @param differences the same one by one; plans of older versions have the line only
 */
public record Finding(
        String id, DriftKind kind, String host, String what, String next, long sinceMs, List<Difference> differences) {
    /** What follows the host in the id of a node that is not Ready. */
    public static final String NOT_READY = "ready";

    public Finding {
        differences = differences == null ? List.of(Difference.because(what)) : List.copyOf(differences);
    }

    /** A finding that says all its differences. */
    public static Finding of(
            String id, DriftKind kind, String host, List<Difference> differences, String next, long sinceMs) {
        return new Finding(id, kind, host, Difference.sentences(differences), next, sinceMs, differences);
    }

    /** In one sentence, without what to do. */
    public String sentence() {
        return host + ": " + what;
    }
}
