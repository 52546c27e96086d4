/** Deterministic workflows that observe, plan, wait for approval and execute the plan stage by stage. */
@NullMarked
package dev.kubeone.workflows.orchestration;

import org.jspecify.annotations.NullMarked;
