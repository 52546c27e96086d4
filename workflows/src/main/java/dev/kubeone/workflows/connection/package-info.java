/** Connections to a Temporal server, and worker setup. */
@NullMarked
package dev.kubeone.workflows.connection;

import org.jspecify.annotations.NullMarked;
