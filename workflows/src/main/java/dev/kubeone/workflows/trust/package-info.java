/** Request authentication. Clients sign requests, and workers verify them before executing anything. */
@NullMarked
package dev.kubeone.workflows.trust;

import org.jspecify.annotations.NullMarked;
