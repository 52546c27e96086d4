package dev.kubeone.workflows.contract;

import dev.kubeone.model.support.SupportAnswer;
import dev.kubeone.model.support.SupportRequest;
import io.temporal.activity.ActivityInterface;

/** Reads logs for a support bundle, and changes nothing. */
@ActivityInterface
public interface SupportActivities {
    /** Returns redacted logs, encrypted for the requesting client. What cannot be read is part of the result. */
    SupportAnswer collectLogs(SupportRequest request);
}
