/** The service that disconnects the clients of an API server that cannot serve them. See decision 35. */
@NullMarked
package dev.kubeone.steps.watchdog;

import org.jspecify.annotations.NullMarked;
