/** The prompts and output that several commands share. */
@NullMarked
package dev.kubeone.client.dialogue;

import org.jspecify.annotations.NullMarked;
