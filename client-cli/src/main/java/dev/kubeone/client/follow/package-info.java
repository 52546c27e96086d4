/** Follows runs and rollouts on the operator's screen, and prompts for their approval. */
@NullMarked
package dev.kubeone.client.follow;

import org.jspecify.annotations.NullMarked;
