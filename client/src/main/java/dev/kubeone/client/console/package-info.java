/** The process's streams, environment variables, directories and private files. */
@NullMarked
package dev.kubeone.client.console;

import org.jspecify.annotations.NullMarked;
