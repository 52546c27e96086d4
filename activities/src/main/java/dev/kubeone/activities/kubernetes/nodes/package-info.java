/** Nodes: their state, metadata, serving certificates and drains. */
@NullMarked
package dev.kubeone.activities.kubernetes.nodes;

import org.jspecify.annotations.NullMarked;
