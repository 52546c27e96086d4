/** Command definitions. Each class parses its arguments, starts or queries a workflow, and prints the result. */
@NullMarked
package dev.kubeone.client.command;

import org.jspecify.annotations.NullMarked;
