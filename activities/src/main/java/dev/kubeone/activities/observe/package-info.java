/** Observers: what is, seen over SSH and the Kubernetes API. */
@NullMarked
package dev.kubeone.activities.observe;

import org.jspecify.annotations.NullMarked;
