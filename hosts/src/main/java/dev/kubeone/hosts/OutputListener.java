package dev.kubeone.hosts;

import org.jspecify.annotations.Nullable;

/** Receives the output of a running job. */
@FunctionalInterface
public interface OutputListener {
    /** @param line a redacted line, or null after a period without output */
    void line(@Nullable String line);
}
