/** The contract of operations, and the planner. */
@NullMarked
package dev.kubeone.steps.operation;

import org.jspecify.annotations.NullMarked;
