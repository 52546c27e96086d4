/** The contract of host checks. */
@NullMarked
package dev.kubeone.steps.check;

import org.jspecify.annotations.NullMarked;
