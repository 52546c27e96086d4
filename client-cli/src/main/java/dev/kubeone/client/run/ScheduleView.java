package dev.kubeone.client.run;

import org.jspecify.annotations.Nullable;

/**
 * A cluster's schedule as people and programs see it. Moments are milliseconds since 1970.
 *
 * @param rhythm "every 10m"
 * @param fix kinds of drift that it fixes, or "nothing"
 * @param note why it is paused, or ""
 * @param runs how often it has fired
 * @param missed firings that came too late to be made up for, because the server was down
 * @param skipped firings that were skipped because the one before still ran
 * @param lastAtMs when it fired last, or 0
 * @param nextAtMs when it fires next, or 0
 * @param lastFiring null if it has not fired yet
 * @param attention why its firings are refused and how to fix that, or ""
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
        String attention) {

    /**
     * The manifest that the schedule reconciles the cluster with.
     *
     * @param signedBy {@code user@machine} as the signature claims it, or "" if the schedule is unsigned
     * @param outdated why a later run has superseded it, or ""
     */
    public record Manifest(long setAtMs, String signedBy, String outdated) {}
}
