/** The apply operation. */
@NullMarked
package dev.kubeone.steps.operation.apply;

import org.jspecify.annotations.NullMarked;
