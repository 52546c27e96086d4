/** Selects the operation of a run and creates its plan. */
@NullMarked
package dev.kubeone.steps.planner;

import org.jspecify.annotations.NullMarked;
