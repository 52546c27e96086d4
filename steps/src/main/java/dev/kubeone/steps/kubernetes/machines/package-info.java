/** Contracts for the machine APIs. */
@NullMarked
package dev.kubeone.steps.kubernetes.machines;

import org.jspecify.annotations.NullMarked;
