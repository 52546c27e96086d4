/** Colors, prompts and the size of the terminal. */
@NullMarked
package dev.kubeone.client.terminal;

import org.jspecify.annotations.NullMarked;
