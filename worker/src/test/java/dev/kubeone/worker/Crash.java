package dev.kubeone.worker;

import java.util.Set;

/**
 * One kill -9.
 *
 * @param steps the steps that the kill targeted
 * @param killedMs when the process died, in epoch milliseconds
 * @param backMs when a new worker started polling, or when the server served the run again
 */
record Crash(Set<String> steps, long killedMs, long backMs) {}
