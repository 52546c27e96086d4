/** Entry point of the command-line client. */
@NullMarked
package dev.kubeone.client;

import org.jspecify.annotations.NullMarked;
