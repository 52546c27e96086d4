/** The rotation of a credential. */
@NullMarked
package dev.kubeone.steps.operation.rotate;

import org.jspecify.annotations.NullMarked;
