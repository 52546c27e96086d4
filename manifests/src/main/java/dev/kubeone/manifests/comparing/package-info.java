/** Compares manifests and classifies the impact of their differences on a cluster. */
@NullMarked
package dev.kubeone.manifests.comparing;

import org.jspecify.annotations.NullMarked;
