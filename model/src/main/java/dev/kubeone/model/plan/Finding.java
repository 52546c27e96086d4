package dev.kubeone.model.plan;

import java.util.List;

/**
 * A deviation from the manifest that the plan reports but does not repair.
 *
 * @param id stable across plans
 * @param host the host's display name, or {@link PlannedStep#CLUSTER}
 * @param what the observed and desired state, in one line
 * @param next what a repair would do, or the suggested manual action
 * @param sinceMs when it was first detected, in epoch milliseconds; 0 if it is new
 * @param differences the individual differences
 */
public record Finding(
        String id, DriftKind kind, String host, String what, String next, long sinceMs, List<Difference> differences) {
    /** The suffix after the host name in the ID of a finding for a node that is not Ready. */
    public static final String NOT_READY = "ready";

    /** What follows the host name in the ID of a finding for an inconclusive check, before its subject. */
    public static final String UNCHECKED = "unchecked/";

    /** The ID of a symptom that probe pods found, or its prefix if it names a node. */
    public static final String PROBE = "probe";

    public Finding {
        differences = List.copyOf(differences);
    }

    /** Creates a finding whose description lists all of its differences. */
    public static Finding of(
            String id, DriftKind kind, String host, List<Difference> differences, String next, long sinceMs) {
        return new Finding(id, kind, host, Difference.sentences(differences), next, sinceMs, differences);
    }

    /** Whether only probe pods can detect this finding. */
    public boolean fromProbePods() {
        return id.startsWith(PlannedStep.CLUSTER + "/" + PROBE);
    }

    /** Formats the finding as one line, without the suggested action. */
    public String sentence() {
        return host + ": " + what;
    }
}
