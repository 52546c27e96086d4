package dev.kubeone.model.messages;

/**
 * The input for each run that a schedule starts.
 *
 * @param run the run request, which is auto-approved because it is unattended
 * @param summary the description shown in lists
 */
public record ScheduledRequest(RunRequest run, String summary) {}
