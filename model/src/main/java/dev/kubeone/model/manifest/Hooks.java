package dev.kubeone.model.manifest;

import java.util.List;

/** The actions around the drain of each node. Those of one list run in order. */
public record Hooks(
        List<Hook> beforeDrain, List<Hook> afterDrain, List<Hook> beforeUncordon, List<Hook> afterUncordon) {
    public static final Hooks NONE = new Hooks(List.of(), List.of(), List.of(), List.of());

    /** The exit code with which a hook reports "not yet": EX_TEMPFAIL of sysexits.h. */
    public static final int NOT_YET = 75;

    public Hooks {
        beforeDrain = List.copyOf(beforeDrain);
        afterDrain = List.copyOf(afterDrain);
        beforeUncordon = List.copyOf(beforeUncordon);
        afterUncordon = List.copyOf(afterUncordon);
    }

    /** When a hook runs. */
    public enum Point {
        beforeDrain,
        afterDrain,
        beforeUncordon,
        afterUncordon
    }

    /**
     * Exactly one of {@code script} and {@code fromCronJob} is set.
     *
     * @param script Bash, run as root on the drained host
     * @param fromCronJob the CronJob in {@code namespace} that provides the template of a Job
     * @param timeoutSeconds the limit for all attempts together
     * @param intervalSeconds the pause after a "not yet"
     */
    public record Hook(
            String name,
            String script,
            String fromCronJob,
            String namespace,
            int timeoutSeconds,
            int intervalSeconds) {}

    public List<Hook> at(Point point) {
        return switch (point) {
            case beforeDrain -> beforeDrain;
            case afterDrain -> afterDrain;
            case beforeUncordon -> beforeUncordon;
            case afterUncordon -> afterUncordon;
        };
    }
}
