/** Background threads. */
@NullMarked
package dev.kubeone.model.threads;

import org.jspecify.annotations.NullMarked;
