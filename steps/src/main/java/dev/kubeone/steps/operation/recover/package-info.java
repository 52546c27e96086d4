/** The operation that recovers etcd from lost quorum. */
@NullMarked
package dev.kubeone.steps.operation.recover;

import org.jspecify.annotations.NullMarked;
