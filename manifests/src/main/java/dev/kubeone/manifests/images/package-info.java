/** The container images that a cluster requires. */
@NullMarked
package dev.kubeone.manifests.images;

import org.jspecify.annotations.NullMarked;
