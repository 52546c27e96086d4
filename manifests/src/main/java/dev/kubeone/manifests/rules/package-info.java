/** Manifest validation: single-value checks and cross-field rules. Each has a name and a test case. */
@NullMarked
package dev.kubeone.manifests.rules;

import org.jspecify.annotations.NullMarked;
