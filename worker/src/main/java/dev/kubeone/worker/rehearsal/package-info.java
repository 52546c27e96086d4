/** Runs the real workflows against simulated hosts, with a separate Temporal server and clock. */
@NullMarked
package dev.kubeone.worker.rehearsal;

import org.jspecify.annotations.NullMarked;
