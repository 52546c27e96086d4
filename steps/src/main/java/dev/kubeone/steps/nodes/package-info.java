/** Node objects and their identity. */
@NullMarked
package dev.kubeone.steps.nodes;

import org.jspecify.annotations.NullMarked;
