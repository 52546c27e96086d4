package dev.kubeone.client.run;

import org.jspecify.annotations.Nullable;

/**
 * The state of a cluster's schedule, for text and JSON output. Times are epoch milliseconds.
 *
 * @param rhythm for example, "every 10m"
 * @param fix the kinds of drift that the schedule fixes, or "nothing"
 * @param note why the schedule is paused, or ""
 * @param runs the number of firings
 * @param missed firings that were missed during a server outage
 * @param skipped firings that were skipped because the previous one was still running
 * @param lastAtMs the time of the last firing, or 0
 * @param nextAtMs the time of the next firing, or 0
 * @param lastFiring null if the schedule has not fired yet
 * @param attention why firings are refused or only report drift, and how to fix that, or ""
 * @param patch the updates that it installs: "all", "security" or "none"
 */
public record ScheduleView(
        String cluster,
        String rhythm,
        String fix,
        boolean paused,
        String note,
        long runs,
        long missed,
        long skipped,
        long lastAtMs,
        long nextAtMs,
        @Nullable Firing lastFiring,
        Manifest manifest,
        String attention,
        String patch) {

    public static final String NO_PATCH = "none";

    /**
     * The manifest that the schedule reconciles the cluster with.
     *
     * @param signedBy {@code user@machine} as the signature claims it, or "" if the schedule is unsigned
     * @param outdated why a later run has superseded it, or ""
     */
    public record Manifest(long setAtMs, String signedBy, String outdated) {}
}
