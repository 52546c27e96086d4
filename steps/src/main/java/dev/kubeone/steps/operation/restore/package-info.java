/** The operation that restores a backup. */
@NullMarked
package dev.kubeone.steps.operation.restore;

import org.jspecify.annotations.NullMarked;
