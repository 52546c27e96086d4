/** Reads a cluster's CAs and keys from its control planes. */
@NullMarked
package dev.kubeone.steps.access;

import org.jspecify.annotations.NullMarked;
