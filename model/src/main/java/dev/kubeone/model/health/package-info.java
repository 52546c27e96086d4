/** The health of a running cluster, as {@code status -m} reports it. */
@NullMarked
package dev.kubeone.model.health;

import org.jspecify.annotations.NullMarked;
