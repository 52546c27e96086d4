/** Failure categories, exit codes and user-facing error descriptions. */
@NullMarked
package dev.kubeone.model.failure;

import org.jspecify.annotations.NullMarked;
