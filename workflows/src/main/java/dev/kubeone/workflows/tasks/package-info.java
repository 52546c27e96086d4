/** Proves that only the local worker has completed the tasks of a run, on a server that any local user can reach. */
@NullMarked
package dev.kubeone.workflows.tasks;

import org.jspecify.annotations.NullMarked;
