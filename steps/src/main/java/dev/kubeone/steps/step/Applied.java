package dev.kubeone.steps.step;

import dev.kubeone.model.plan.Difference;
import java.util.List;
import java.util.stream.Stream;

/** Compares what is applied to the cluster with what should be. */
public final class Applied {
    private Applied() {}

    /**
     * How the two differ.
     *
     * @param what as the operator reads it
     * @param applied digest of what was applied, "" for nothing
     * @param digest of what should be
     * @param drift how the cluster's objects differ from what should be
     */
    public static List<Difference> differences(String what, String applied, String digest, List<Difference> drift) {
        if (applied.isEmpty()) {
            // What somebody else applied is taken over.
            return Stream.concat(
                            Stream.of(Difference.because(what + " is not applied yet")),
                            drift.stream().filter(each -> !each.is().equals(Difference.ABSENT)))
                    .toList();
        }
        return applied.equals(digest)
                ? drift
                : Stream.concat(Stream.of(Difference.content(what, applied, digest)), drift.stream())
                        .toList();
    }
}
