/** The reset operation. */
@NullMarked
package dev.kubeone.steps.operation.reset;

import org.jspecify.annotations.NullMarked;
