/** Compares manifests and classifies the impact of their differences on a cluster. */
@NullMarked
package dev.kubeone.model.manifest.comparing;

import org.jspecify.annotations.NullMarked;
