/** The pod network. */
@NullMarked
package dev.kubeone.steps.network;

import org.jspecify.annotations.NullMarked;
