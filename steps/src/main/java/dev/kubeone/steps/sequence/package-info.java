/** Parts of plans that several operations share. */
@NullMarked
package dev.kubeone.steps.sequence;

import org.jspecify.annotations.NullMarked;
