package dev.kubeone.hosts;

import java.time.Duration;
import java.util.List;

/**
 * The result of a job.
 *
 * @param tail up to 40 final lines of output, redacted
 * @param took the duration, measured on the host
 * @param recorded whether the job had already succeeded and was not run again
 */
public record JobResult(int exitCode, List<String> tail, Duration took, boolean recorded) {
    public JobResult {
        tail = List.copyOf(tail);
    }

    public boolean succeeded() {
        return exitCode == 0;
    }
}
