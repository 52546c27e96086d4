/** Displays the progress of a run. */
@NullMarked
package dev.kubeone.client.watch;

import org.jspecify.annotations.NullMarked;
