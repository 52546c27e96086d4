/** The worker's Prometheus metrics, and its liveness and readiness checks. */
@NullMarked
package dev.kubeone.worker.metrics;

import org.jspecify.annotations.NullMarked;
