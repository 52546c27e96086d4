/** What a worker knows about the cluster of a name, and the requests with which runs and clients use that. */
@NullMarked
package dev.kubeone.model.tracking;

import org.jspecify.annotations.NullMarked;
