/** Mutual exclusion between the runs of a cluster and workflows that do not have its workflow ID. */
@NullMarked
package dev.kubeone.workflows.lock;

import org.jspecify.annotations.NullMarked;
