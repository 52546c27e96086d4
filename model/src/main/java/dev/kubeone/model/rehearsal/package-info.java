/** The results of a simulated run: its step order, waits and prompts. */
@NullMarked
package dev.kubeone.model.rehearsal;

import org.jspecify.annotations.NullMarked;
