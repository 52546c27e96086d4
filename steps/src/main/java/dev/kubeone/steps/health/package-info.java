/** Reports the health of a running cluster, regardless of who installed it. */
@NullMarked
package dev.kubeone.steps.health;

import org.jspecify.annotations.NullMarked;
