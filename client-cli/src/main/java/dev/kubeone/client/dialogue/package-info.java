/** The logic of commands after argument parsing: requests to the server, prompts and output. */
@NullMarked
package dev.kubeone.client.dialogue;

import org.jspecify.annotations.NullMarked;
