/** The activities of a rollout across clusters. */
@NullMarked
package dev.kubeone.activities.fleet;

import org.jspecify.annotations.NullMarked;
