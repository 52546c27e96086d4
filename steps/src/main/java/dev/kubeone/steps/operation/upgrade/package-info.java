/** The upgrade operation. */
@NullMarked
package dev.kubeone.steps.operation.upgrade;

import org.jspecify.annotations.NullMarked;
