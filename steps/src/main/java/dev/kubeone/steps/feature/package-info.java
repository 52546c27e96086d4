/** The contract for features, the capabilities that a manifest configures. */
@NullMarked
package dev.kubeone.steps.feature;

import org.jspecify.annotations.NullMarked;
