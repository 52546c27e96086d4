/** Hybrid encryption of values for a single recipient, so that they can be stored in a shared workflow history. */
@NullMarked
package dev.kubeone.sealing;

import org.jspecify.annotations.NullMarked;
