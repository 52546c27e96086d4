/** Follows a run until it finishes or needs an operator. */
@NullMarked
package dev.kubeone.client.watch;

import org.jspecify.annotations.NullMarked;
