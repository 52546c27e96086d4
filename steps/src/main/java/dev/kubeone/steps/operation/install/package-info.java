/** The install operation. */
@NullMarked
package dev.kubeone.steps.operation.install;

import org.jspecify.annotations.NullMarked;
