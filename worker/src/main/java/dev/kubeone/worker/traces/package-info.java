/** OpenTelemetry traces of runs, enabled by the standard environment variables. */
@NullMarked
package dev.kubeone.worker.traces;

import org.jspecify.annotations.NullMarked;
