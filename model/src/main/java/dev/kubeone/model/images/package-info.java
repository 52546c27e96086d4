/** The container images that a cluster requires. */
@NullMarked
package dev.kubeone.model.images;

import org.jspecify.annotations.NullMarked;
