/** Manifest fields that are accepted but not implemented in this version. */
@NullMarked
package dev.kubeone.manifests.gaps;

import org.jspecify.annotations.NullMarked;
