/** Reads a running cluster through one control plane, and finds what its manifest lacks. */
@NullMarked
package dev.kubeone.steps.imports;

import org.jspecify.annotations.NullMarked;
