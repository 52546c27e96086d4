package dev.kubeone.client.run;

/**
 * A backup schedule as the client prints it. Times are epoch milliseconds, or 0 if there is none.
 *
 * @param rhythm such as "every 6h"
 * @param lastOutcome DONE, RUNNING, FAILED, REFUSED, CANCELLED or UNKNOWN; "" before the first firing
 */
public record BackupScheduleView(
        String cluster,
        String rhythm,
        boolean paused,
        int keep,
        long keepForSeconds,
        boolean verify,
        long lastAtMs,
        String lastOutcome,
        String lastMessage,
        long nextAtMs) {}
