/** The worker process: configuration, wiring, startup and graceful shutdown. */
@NullMarked
package dev.kubeone.worker;

import org.jspecify.annotations.NullMarked;
