/** Repositories, Kubernetes packages and images. */
@NullMarked
package dev.kubeone.steps.packages;

import org.jspecify.annotations.NullMarked;
