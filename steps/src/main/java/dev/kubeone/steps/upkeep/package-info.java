/** The timer with which a control plane renews its certificates and takes snapshots, without a worker. See decision 39. */
@NullMarked
package dev.kubeone.steps.upkeep;

import org.jspecify.annotations.NullMarked;
