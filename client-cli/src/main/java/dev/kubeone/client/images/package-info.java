/** Copies container images between registries. */
@NullMarked
package dev.kubeone.client.images;

import org.jspecify.annotations.NullMarked;
