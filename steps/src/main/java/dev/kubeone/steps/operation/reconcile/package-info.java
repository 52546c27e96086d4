/** The reconcile operation. */
@NullMarked
package dev.kubeone.steps.operation.reconcile;

import org.jspecify.annotations.NullMarked;
