/** Facts: the current state, observed over SSH and through the Kubernetes API. */
@NullMarked
package dev.kubeone.model.facts;

import org.jspecify.annotations.NullMarked;
