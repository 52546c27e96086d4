/** The request, progress and messages of a rollout across clusters. */
@NullMarked
package dev.kubeone.model.fleet;

import org.jspecify.annotations.NullMarked;
