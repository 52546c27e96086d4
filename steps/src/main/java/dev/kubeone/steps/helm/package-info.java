/** Helm releases. */
@NullMarked
package dev.kubeone.steps.helm;

import org.jspecify.annotations.NullMarked;
