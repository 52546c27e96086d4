package dev.kubeone.steps.step;

import dev.kubeone.model.plan.Difference;
import java.util.List;
import java.util.stream.Stream;

/** Compares the objects applied to the cluster with the desired ones. */
public final class Applied {
    private Applied() {}

    /**
     * Returns the differences.
     *
     * @param what the display name
     * @param applied digest of the applied objects, or "" if there are none
     * @param digest digest of the desired objects
     * @param drift the differences of the live objects
     */
    public static List<Difference> differences(String what, String applied, String digest, List<Difference> drift) {
        if (applied.isEmpty()) {
            // Pre-existing objects are adopted.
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
