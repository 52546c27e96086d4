/** The step contract: planning, inputs and the runtime context. */
@NullMarked
package dev.kubeone.steps.step;

import org.jspecify.annotations.NullMarked;
