/** Repairs of etcd's membership, and of nodes that must join again. */
@NullMarked
package dev.kubeone.steps.repair;

import org.jspecify.annotations.NullMarked;
