/** The lists of features, host checks and shared guards. */
@NullMarked
package dev.kubeone.steps.index;

import org.jspecify.annotations.NullMarked;
