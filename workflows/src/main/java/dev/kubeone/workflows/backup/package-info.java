/** The format of backup archives, and their transfer between a client and a worker. */
@NullMarked
package dev.kubeone.workflows.backup;

import org.jspecify.annotations.NullMarked;
